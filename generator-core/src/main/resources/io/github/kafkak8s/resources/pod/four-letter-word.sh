#@ A probe of ZooKeeper. It uses the sockets of bash, because the image may lack nc.
exec 3<>/dev/tcp/127.0.0.1/@PORT@ && echo @WORD@ >&3 && grep -q @ANSWER@ <&3
