#!/usr/bin/env python3
"""Makes the documentation site in target/site/html from the Markdown files of this repository: tools/site.py

Needs Python 3.11 or newer. The first run installs the generator into .tools/site, for which it needs PyPI. Links to files that are not
pages lead to repository.url of pom.xml; while that is empty, they are plain text. A broken link or anchor fails the build, and so does
a page without a place in mkdocs.yml."""

import json
import os
import re
import shutil
import subprocess
import sys
import venv
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parent.parent
SETTINGS = ROOT / "tools/site"
TOOLS = ROOT / ".tools/site"
SOURCE = ROOT / "target/site"
POM = ElementTree.parse(ROOT / "pom.xml")
REPOSITORY = POM.findtext("{*}properties/{*}repository.url").strip()
LINK = re.compile(r"\[(?P<text>[^\[\]]*)]\((?!https?:|#)(?P<file>[^)#\s]+)(?P<anchor>#[^)]*)?\)")
OPTION = re.compile(r"^### [A-Z][\w.]*\.(\w+)$", re.MULTILINE)


def generator():
    """The installed generator, made anew when its requirements have changed."""
    scripts = TOOLS / ("Scripts" if os.name == "nt" else "bin")
    installed = TOOLS / "requirements.txt"
    wanted = SETTINGS / "requirements.txt"
    if not installed.exists() or installed.read_bytes() != wanted.read_bytes():
        print("Installing the generator into .tools/site")
        venv.create(TOOLS, clear=True, with_pip=True)
        pip = [scripts / "python", "-m", "pip", "--disable-pip-version-check", "install", "--quiet"]
        subprocess.run([*pip, "--require-hashes", "-r", wanted], check=True)
        shutil.copy(wanted, installed)
    return scripts / "zensical"


def project_settings():
    """The settings that come from pom.xml, as YAML. An address that is not set is left out."""
    settings = {
        "site_name": "kafka-k8s " + POM.findtext("{*}version"),
        "site_url": POM.findtext("{*}properties/{*}site.url").strip(),
        "repo_url": REPOSITORY,
        "edit_uri": REPOSITORY and "edit/main/",
    }
    return "".join(f"{key}: {json.dumps(value)}\n" for key, value in settings.items() if value)


def for_the_site(text):
    """A generated page is marked for overrides/partials/actions.html. Its table of contents names options without their type, to fit."""
    if "This page is generated" not in text:
        return text
    return "---\ngenerated: true\n---\n" + OPTION.sub(r'\g<0> {: data-toc-label="\1" }', text)


def copy(pages):
    """All pages in the folders that they have here, so that links between them stay as they are."""
    shutil.rmtree(SOURCE, ignore_errors=True)
    shutil.copytree(SETTINGS, SOURCE)
    settings = (SETTINGS / "mkdocs.yml").read_text("utf-8")
    (SOURCE / "mkdocs.yml").write_text(project_settings() + settings, "utf-8")
    images = [file for file in (ROOT / "docs").rglob("*") if file.suffix in (".png", ".svg")]
    problems = []
    for file in pages + images:
        copied = SOURCE / "pages" / file.relative_to(ROOT)
        copied.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(file, copied)

    def address(page, link):
        target = (page.parent / link["file"]).resolve()
        if target in pages or target in images:
            return link[0]
        if not target.exists():
            problems.append(f"{page.relative_to(ROOT)}: {link['file']} does not exist")
        if not REPOSITORY:
            return link["text"]
        kind = "tree" if target.is_dir() else "blob"
        return f"[{link['text']}]({REPOSITORY}/{kind}/main/{target.relative_to(ROOT).as_posix()}{link['anchor'] or ''})"

    places = set(re.findall(r": (\S+\.md)$", settings, re.MULTILINE))
    for page in pages:
        name = page.relative_to(ROOT).as_posix()
        text = LINK.sub(lambda link, page=page: address(page, link), page.read_text("utf-8"))
        (SOURCE / "pages" / name).write_text(for_the_site(text), "utf-8", newline="\n")
        if name not in places:
            problems.append(f"{name}: has no place in tools/site/mkdocs.yml")
    problems += [f"tools/site/mkdocs.yml: {place} does not exist" for place in places if ROOT / place not in pages]
    if problems:
        sys.exit("\n".join(problems))


def main():
    if sys.version_info < (3, 11):
        sys.exit("The documentation site needs Python 3.11 or newer, not " + sys.version.split()[0])
    others = [ROOT / name for name in ("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "samples/README.md", "e2e/README.md", "charts/kafka/README.md")]
    copy(others + sorted((ROOT / "docs").rglob("*.md")))
    command = [generator(), "build", "--strict", "--config-file", SOURCE / "mkdocs.yml"]
    build = subprocess.run(command, stderr=subprocess.PIPE, encoding="utf-8")
    if build.returncode:
        # After the problems that it found, it shows where in its own code it ended.
        sys.exit(build.stderr.partition("Traceback")[0] if "--strict" in build.stderr else build.stderr)
    print("To read it: python3 -m http.server --directory target/site/html")


if __name__ == "__main__":
    main()
