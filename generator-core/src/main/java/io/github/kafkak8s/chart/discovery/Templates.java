package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.TemplateNode;
import java.util.Map;
import java.util.SortedMap;

/**
 * The result of a discovery.
 *
 * @param files the documents of each file, by the file's name
 * @param definitions the bodies of the named templates that some model has, by name, in the given order
 */
public record Templates(SortedMap<String, TemplateNode> files, Map<String, TemplateNode> definitions) {}
