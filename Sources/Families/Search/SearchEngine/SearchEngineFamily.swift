import Core

/// Elasticsearch 7.10 in one process: the `search` family.
public let searchEngineFamily = Family(
  name: "search", aliases: ["elasticsearch", "elastic", "es", "opensearch"],
  fileExtensions: ["http", "es"], system: "Elasticsearch 7.10",
  summary: "full-text search in the console's syntax",
  manual: { SearchManual.manual },
  open: { (environment) throws(EngineError) in try SearchEngine(environment) })
