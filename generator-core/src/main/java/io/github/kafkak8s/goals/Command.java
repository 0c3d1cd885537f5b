package io.github.kafkak8s.goals;

import io.github.kafkak8s.records.Spelling;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a build was started, so that messages show commands that work in the same place.
 *
 * @param folder where it runs
 * @param generate the command for the goal generate, without options
 * @param options its {@code -D} options
 */
public record Command(Path folder, String generate, Properties options) {
    private static final String PREFIX = "kafka-k8s.";

    /** A path as the commands name it. */
    public String name(Path path) {
        return (path.startsWith(folder) ? folder.relativize(path) : path)
                .toString()
                .replace(path.getFileSystem().getSeparator(), "/");
    }

    /** A warning for each option that only resembles one of these parameters. A build ignores such an option, even {@code failOn}. */
    public List<String> misspelled(Collection<String> parameters) {
        return options.stringPropertyNames().stream()
                .filter(name -> name.startsWith(PREFIX))
                .map(name -> name.substring(PREFIX.length()))
                .filter(name -> !parameters.contains(name))
                .sorted()
                .flatMap(name -> Optional.of(Spelling.didYouMean(name, parameters.stream()))
                        .filter(question -> !question.isEmpty())
                        .map(question -> PREFIX + name + " is not a parameter, so it has no effect." + question)
                        .stream())
                .toList();
    }

    /** The command that renders the same, with the options of this build except for these and those of a plan. */
    String generateWithout(String... without) {
        List<String> omitted = Stream.concat(Stream.of("before", "planFiles", "failOn"), Stream.of(without))
                .map(name -> PREFIX + name)
                .toList();
        return options.stringPropertyNames().stream()
                .filter(name -> name.startsWith(PREFIX) && !omitted.contains(name))
                .sorted()
                .map(name -> name + "=" + options.getProperty(name))
                .map(option -> option.matches("[\\w.,:/=@-]+") ? option : "'" + option.replace("'", "'\\''") + "'")
                .map(option -> " -D" + option)
                .collect(Collectors.joining("", generate, ""));
    }
}
