import EngineAPI

/// The options that select the contents of each hit. Searches, `inner_hits` and `top_hits` share
/// them.
struct FetchOptions {
  /// An entry of `fields` or `docvalue_fields`.
  struct FieldRequest {
    var pattern: String
    var format: String?
  }

  struct ScriptField {
    var name: String
    var script: JSON
    var ignoresFailure: Bool
  }

  private(set) var source = SourceFilter()
  private(set) var storedFields: [String] = []
  /// False for `"stored_fields": "_none_"`.
  private(set) var showsMetadata = true
  private(set) var docValues: [FieldRequest] = []
  private(set) var fields: [FieldRequest] = []
  private(set) var scripts: [ScriptField] = []
  private(set) var highlight: HighlightRequest?
  private(set) var showsVersion = false
  private(set) var showsSequenceNumber = false
  private(set) var isExplained = false
  private(set) var tracksScores = false
  var showsNamedScores = false

  init() {}

  init(_ options: Options) throws(SearchError) {
    showsVersion = try options.flag("version") ?? false
    showsSequenceNumber = try options.flag("seq_no_primary_term") ?? false
    isExplained = try options.flag("explain") ?? false
    tracksScores = try options.flag("track_scores") ?? false
    showsNamedScores = try options.flag("include_named_queries_score") ?? false
    docValues = try Self.requests(options, "docvalue_fields")
    fields = try Self.requests(options, "fields")
    highlight = try options.nested("highlight", HighlightRequest.init)
    scripts = try (options.object("script_fields")?.members ?? []).map {
      (member) throws(SearchError) in
      try Options.read(member.value, of: .keys(in: nil)) { (options) throws(SearchError) in
        ScriptField(
          name: member.name, script: try options.required("script"),
          ignoresFailure: try options.flag("ignore_failure") ?? false)
      }
    }
    let (stored, filter) = (try options.texts("stored_fields"), try SourceFilter(options))
    storedFields = stored ?? []
    // With stored fields or script fields, the source is returned only on request.
    let isImplied = stored?.contains("_source") ?? scripts.isEmpty
    source = filter ?? SourceFilter(.bool(isImplied))
    guard storedFields.contains("_none_") else { return }
    guard storedFields.count == 1 else {
      throw .illegalArgument("cannot combine _none_ with other fields")
    }
    guard source.isOff, fields.isEmpty else {
      throw .illegalArgument(
        "[stored_fields] cannot be disabled "
          + (source.isOff ? "when using the [fields] option" : "if [_source] is requested"))
    }
    (storedFields, showsMetadata) = ([], false)
  }

  private static func requests(_ options: Options, _ name: String) throws(SearchError)
    -> [FieldRequest]
  {
    try (options.json(name)?.list ?? []).map { (item) throws(SearchError) in
      if let pattern = item.text { return FieldRequest(pattern: pattern) }
      return try Options.read(item, of: .object(name)) { (options) throws(SearchError) in
        if try options.flag("include_unmapped") == true {
          try options.unsupported("include_unmapped")
        }
        let format = try options.text("format")
        return FieldRequest(
          pattern: try options.requiredText("field"),
          format: format == "use_field_mapping" ? nil : format)
      }
    }
  }

  var readsSource: Bool {
    !source.isOff || !storedFields.isEmpty || !fields.isEmpty || !scripts.isEmpty
      || highlight != nil
  }

  func check(_ index: IndexSettings) throws(SearchError) {
    for (name, count, setting, most) in [
      ("docvalue_fields", docValues.count, "index.max_docvalue_fields_search", 100),
      ("script_fields", scripts.count, "index.max_script_fields", 32),
    ] where count > index.int(setting, most) {
      throw .illegalArgument(
        "Trying to retrieve too many \(name). Must be less than or equal to: "
          + "[\(index.int(setting, most))] but was [\(count)]. This limit can be set by changing "
          + "the [\(setting)] index level setting.")
    }
  }
}

/// The options of `inner_hits`, in a query or in `collapse`.
struct InnerHitsRequest {
  let name: String?
  let from: Int
  let size: Int
  let keys: [SortKey]
  let fetch: FetchOptions

  /// - Returns: nil if `json` is nil.
  init?(_ json: JSON?, _ context: SearchContext) throws(SearchError) {
    guard let json else { return nil }
    (name, from, size, keys, fetch) = try Options.read(json, of: .object("inner_hits")) {
      (options) throws(SearchError) in
      // The enclosing query decides what an unmapped path means.
      try options.hint(.flag, "ignore_unmapped")
      return (
        try options.text("name"), try options.int("from", from: 0) ?? 0,
        try options.int("size", from: 0) ?? 3,
        try SortKey.keys(options.json("sort") ?? [], context).droppingDefault,
        try FetchOptions(options)
      )
    }
  }

  func check(_ index: IndexSettings) throws(SearchError) {
    let limit = index.int("index.max_inner_result_window", 100)
    guard from + size <= limit else {
      throw .illegalArgument(
        "Inner result window is too large, the inner hit definition's [\(name ?? "null")]'s from + "
          + "size must be less than or equal to: [\(limit)] but was [\(from + size)]. This limit "
          + "can be set by changing the [index.max_inner_result_window] index level setting.")
    }
    try fetch.check(index)
  }
}
