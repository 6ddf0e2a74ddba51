import EngineAPI

/// An index or cluster setting that a request may name: its type, its default, and whether it can
/// change while the index is open.
struct Setting {
  enum Form {
    case flag, text, texts, duration, number
    case int(from: Int)
    case choice([String])
  }

  let name: String
  let form: Form
  /// The default value; nil if `include_defaults` does not show it.
  let defaultValue: JSON?
  let isDynamic: Bool

  private init(_ name: String, _ form: Form, _ defaultValue: JSON? = nil, isDynamic: Bool = true) {
    (self.name, self.form, self.defaultValue, self.isDynamic) = (
      name, form, defaultValue, isDynamic
    )
  }

  private static func limit(_ name: String, _ standard: Int, from least: Int = 0) -> Setting {
    Setting(name, .int(from: least), .string("\(standard)"))
  }

  private static func fixed(_ name: String, _ form: Form, _ standard: JSON? = nil) -> Setting {
    Setting(name, form, standard, isDynamic: false)
  }

  private static let honored: [Setting] =
    [
      fixed("index.number_of_shards", .int(from: 1), "1"), limit("index.number_of_replicas", 1),
      fixed("index.number_of_routing_shards", .int(from: 1)),
      fixed("index.routing_partition_size", .int(from: 1), "1"),
      Setting("index.auto_expand_replicas", .text, "false"),
      Setting("index.refresh_interval", .duration, "1s"), Setting("index.hidden", .flag, "false"),
      Setting("index.gc_deletes", .duration, "60s"), limit("index.priority", 1),
      limit("index.max_result_window", 10_000, from: 1),
      limit("index.max_inner_result_window", 100, from: 1),
      limit("index.max_rescore_window", 10_000, from: 1),
      limit("index.max_docvalue_fields_search", 100), limit("index.max_script_fields", 32),
      limit("index.max_ngram_diff", 1), limit("index.max_shingle_diff", 3),
      limit("index.max_terms_count", 65_536, from: 1),
      limit("index.max_regex_length", 1000, from: 1),
      limit("index.max_slices_per_scroll", 1024, from: 1),
      limit("index.max_adjacency_matrix_filters", 100, from: 2),
      limit("index.top_metrics_max_size", 10, from: 1),
      limit("index.analyze.max_token_count", 10_000, from: 1),
      limit("index.highlight.max_analyzed_offset", 1_000_000, from: 1),
      Setting("index.default_pipeline", .text, "_none"),
      Setting("index.final_pipeline", .text, "_none"),
      Setting("index.query.default_field", .texts, ["*"]),
      fixed("index.percolator.map_unmapped_fields_as_text", .flag, "false"),
      limit("index.mapping.total_fields.limit", 1000),
      limit("index.mapping.depth.limit", 20, from: 1),
      limit("index.mapping.nested_fields.limit", 50),
      limit("index.mapping.nested_objects.limit", 10_000),
      Setting("index.mapping.field_name_length.limit", .int(from: 1)),
      fixed("index.mapping.coerce", .flag), fixed("index.mapping.ignore_malformed", .flag, "false"),
      Setting("index.write.wait_for_active_shards", .text, "1"),
      Setting("index.unassigned.node_left.delayed_timeout", .duration, "1m"),
      Setting("index.lifecycle.name", .text), Setting("index.lifecycle.rollover_alias", .text),
      Setting("index.lifecycle.indexing_complete", .flag),
      Setting("index.lifecycle.origination_date", .number),
      Setting("index.translog.durability", .choice(["request", "async"]), "REQUEST"),
      Setting("index.translog.sync_interval", .duration),
    ] + IndexBlock.allCases.map { Setting($0.setting, .flag, "false") }

  /// Settings that tune storage, caches and logs. They are accepted but have no effect.
  private static let hints: [Setting] = [
    fixed("index.codec", .choice(["default", "best_compression"]), "default"),
    fixed("index.load_fixed_bitset_filters_eagerly", .flag), fixed("index.store.type", .text),
    fixed("index.store.preload", .texts), fixed("index.shard.check_on_startup", .text),
    fixed("index.soft_deletes.enabled", .flag), fixed("index.queries.cache.enabled", .flag),
    Setting("index.requests.cache.enable", .flag), Setting("index.compound_format", .text),
    Setting("index.search.idle.after", .duration, "30s"),
    limit("index.max_refresh_listeners", 1000),
    Setting("index.warmer.enabled", .flag),
    Setting("index.translog.flush_threshold_size", .text),
    Setting("index.allocation.max_retries", .int(from: 0)),
  ]

  static let indexSettings = honored + hints

  /// Groups of ignored settings, whose members are not checked individually.
  private static let indexHintGroups = [
    "index.routing.allocation.", "index.routing.rebalance.", "index.merge.",
    "index.search.slowlog.", "index.indexing.slowlog.", "index.translog.retention.",
    "index.translog.generation", "index.soft_deletes.retention",
  ]

  /// Setting groups that are parsed separately and cannot change while the index is open.
  static let definitionGroups = ["index.analysis.", "index.similarity."]

  static let clusterSettings: [Setting] = [
    Setting("action.auto_create_index", .text, "true"),
    Setting("action.destructive_requires_name", .flag, "false"),
    Setting("cluster.indices.close.enable", .flag, "true"),
    Setting("indices.lifecycle.poll_interval", .duration, "10m"),
    Setting("search.allow_expensive_queries", .flag, "true"),
    Setting("search.default_allow_partial_results", .flag, "true"),
    limit("cluster.max_shards_per_node", 1000, from: 1),
    limit("indices.query.bool.max_clause_count", 1024, from: 1),
    limit("search.max_open_scroll_context", 500),
    limit("search.max_buckets", 65_535), Setting("search.max_keep_alive", .duration, "24h"),
    Setting(
      "cluster.routing.allocation.enable", .choice(["all", "primaries", "new_primaries", "none"]),
      "all"),
    Setting(
      "cluster.routing.rebalance.enable", .choice(["all", "primaries", "replicas", "none"]), "all"),
  ]

  private static let clusterHintGroups = [
    "cluster.routing.", "cluster.metadata.", "cluster.info.",
    "cluster.no_master_block", "indices.recovery.", "indices.breaker.", "logger.", "script.",
    "search.max_open_", "search.default_search_timeout", "search.low_level_cancellation",
    "indices.id_field_data.", "xpack.monitoring.", "ingest.geoip.",
  ]

  private func check(_ options: Options) throws(SearchError) {
    switch form {
    case .flag: _ = try options.flag(name)
    case .text: _ = try options.text(name)
    case .texts: _ = try options.texts(name)
    case .duration: _ = try options.milliseconds(name)
    case .number: _ = try options.double(name)
    case .choice(let words): _ = try options.choice(name, words)
    case .int(let least):
      let most = name == "index.number_of_shards" ? 1024 : Int.max
      let count = try options.value(name, .int) { $0.text.flatMap { Int($0) } }
      guard let count, count < least || count > most else { return }
      throw .illegalArgument(
        "Failed to parse value [\(count)] for setting [\(name)] must be "
          + (count < least ? ">= \(least)" : "<= \(most)"))
    }
  }

  private static func check(_ values: IndexSettings, _ known: [Setting], _ groups: [String])
    throws(SearchError)
  {
    try Options.read(values.flat, of: .settings) { (options) throws(SearchError) in
      for setting in known { try setting.check(options) }
      // Null with a wildcard resets several settings.
      _ = options.remaining { member in
        groups.contains(where: member.name.hasPrefix)
          || member.value == .null && member.name.contains("*")
      }
    }
  }

  static func checkIndex(_ settings: IndexSettings) throws(SearchError) {
    for (name, value) in settings.values.sorted(by: { $0.key < $1.key }) where value != .null {
      // These would change the order of hits, or the shard of a document.
      if name.hasPrefix("index.sort.")
        || name == "index.routing_partition_size" && value.text != "1"
      {
        try Options.reject(.unsupported("the setting [\(name)]"))
      }
    }
    try check(settings, indexSettings, indexHintGroups + definitionGroups)
    _ = try Similarity.all(in: settings)
    if let text = settings["index.write.wait_for_active_shards"]?.text, !Options.isLenient {
      try RequestPlan.check(activeShards: text)
    }
  }

  static func checkCluster(_ settings: IndexSettings) throws(SearchError) {
    for (name, value) in settings.values.sorted(by: { $0.key < $1.key }) {
      if name.hasPrefix("xpack.security.") { throw .unsupported("the security setting [\(name)]") }
      if ["cluster.blocks.", "cluster.remote."].contains(where: name.hasPrefix),
        value.bool != false,
        value != .null
      {
        throw .unsupported("the setting [\(name)]")
      }
    }
    // An earlier release stored any name, so any name can be reset.
    var given = IndexSettings()
    given.merge(settings)
    try check(given, clusterSettings, clusterHintGroups + ["cluster.blocks."])
  }

  /// The names of the settings that are accepted without effect, in order.
  static func ineffectiveNames(in settings: IndexSettings, ofCluster: Bool) -> [String] {
    settings.values.filter { name, value in
      guard value != .null else { return false }
      guard ofCluster else {
        return hints.contains { $0.name == name } || indexHintGroups.contains(where: name.hasPrefix)
      }
      // `cluster.metadata` is for the user's own notes.
      return clusterHintGroups.contains(where: name.hasPrefix)
        && !name.hasPrefix("cluster.metadata.")
        && !clusterSettings.contains { $0.name == name }
    }.keys.sorted()
  }

  /// The defaults of the settings that have no value.
  static func defaults(_ known: [Setting], except values: IndexSettings) -> IndexSettings {
    var defaults = IndexSettings()
    for setting in known where values[setting.name] == nil {
      defaults[setting.name] = setting.defaultValue
    }
    return defaults
  }
}
