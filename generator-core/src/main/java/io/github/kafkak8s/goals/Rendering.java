package io.github.kafkak8s.goals;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.output.OutputFolder;
import java.nio.file.Path;
import java.util.SortedMap;

/** A folder of a cluster: its path, the same to read and write, and what belongs there. */
record Rendering(Definition definition, Path path, OutputFolder folder, SortedMap<String, String> files) {}
