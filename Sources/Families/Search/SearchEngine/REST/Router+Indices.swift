import EngineAPI
import RegularExpressions

extension Router {
  static let indexRoutes: [(String, Handler)] = [
    ("PUT /:index", create), ("GET /:index", describe), ("DELETE /:index", delete),
    (
      "POST /:index/_close",
      { (call) throws(SearchFault) in try switchIndices(call, isClosed: true) }
    ),
    (
      "POST /:index/_open",
      { (call) throws(SearchFault) in try switchIndices(call, isClosed: false) }
    ),
    ("GET /_settings", settings), ("GET /:index/_settings", settings),
    ("GET /_settings/:name", settings), ("GET /:index/_settings/:name", settings),
    ("PUT /_settings", changeSettings), ("PUT /:index/_settings", changeSettings),
    ("GET /_mapping", mapping), ("GET /:index/_mapping", mapping),
    ("GET /_mapping/field/:fields", fieldMapping),
    ("GET /:index/_mapping/field/:fields", fieldMapping),
    ("PUT,POST /:index/_mapping", changeMapping), ("PUT,POST /:index/_mappings", changeMapping),
  ]

  static let done: JSON = ["acknowledged": true]

  private static func create(_ call: Call) throws(SearchFault) -> Response {
    let name = call.arguments["index"] ?? ""
    let body = try call.body()
    try IndexSettings(body["settings"] ?? .object([])).checkNames()
    try IndexMaker(call).make(name, body)
    return Response(
      status: 200, ["acknowledged": true, "shards_acknowledged": true, "index": .string(name)])
  }

  /// Indices with settings and fields; those that are closed, too.
  static func meant(_ call: Call) throws(SearchFault) -> [SearchIndex] {
    try call.indices(call.arguments["index"], try Call.Expansion(call.url)).map(\.index)
  }

  private static func flag(_ call: Call) -> Bool { call.parameters.flag("flat_settings") }

  private static func json(_ settings: IndexSettings, isFlat: Bool) -> JSON {
    isFlat ? settings.flat : settings.nested
  }

  private static func aliases(_ index: SearchIndex) -> JSON {
    .object(index.aliases.sorted { $0.key < $1.key }.map { .init($0.key, $0.value) })
  }

  private static func describe(_ call: Call) throws(SearchFault) -> Response {
    let members = try meant(call).map { index in
      JSON.Member(
        index.name,
        [
          "aliases": aliases(index), "mappings": index.mapping.description,
          "settings": json(index.settings, isFlat: flag(call)),
        ])
    }
    return Response(status: 200, .object(members))
  }

  private static func delete(_ call: Call) throws(SearchFault) -> Response {
    let text = call.arguments["index"] ?? ""
    var names: [String] = []
    for part in text.split(separator: ",").map(String.init) {
      if call.catalog.indices[part] != nil {
        if let stream = call.catalog.dataStream(ofIndex: part), stream.writeIndex == part {
          throw .illegalArgument(
            "index [\(part)] is the write index for data stream [\(stream.name)] and cannot be "
              + "deleted")
        }
        names.append(part)
      } else if call.catalog.dataStream(part) != nil {
        throw .illegalArgument(
          "The provided expression [\(part)] matches a data stream, specify the corresponding "
            + "concrete indices instead.")
      } else if part.contains("*") || part == "_all" {
        let glob = Glob(part == "_all" ? "*" : part)
        // Other names are not what is deleted.
        let found = call.catalog.indices.keys.filter {
          glob.matches($0) && call.catalog.dataStream(ofIndex: $0) == nil
        }.sorted()
        guard !found.isEmpty || call.parameters.flag("allow_no_indices", true) else {
          throw .noIndex(part)
        }
        names += found
      } else if call.catalog.indices.values.contains(where: { $0.aliases[part] != nil }) {
        throw .illegalArgument(
          "The provided expression [\(part)] matches an alias, specify the corresponding concrete "
            + "indices instead.")
      } else if !call.parameters.flag("ignore_unavailable") {
        throw .noIndex(part)
      }
    }
    for name in names {
      if let stream = call.catalog.dataStream(ofIndex: name) {
        try DataStreamMaker(call).forget(name, in: stream)
      }
      try call.change(.deleted(name))
    }
    return Response(status: 200, done)
  }

  private static func switchIndices(_ call: Call, isClosed: Bool) throws(SearchFault) -> Response {
    var expansion = try Call.Expansion(call.url, or: .init(closed: true))
    expansion.includesOpen = true
    for resolved in try call.indices(call.arguments["index"], expansion) {
      let index = resolved.index
      index.refresh(now: call.now, call.context.budget)
      index.isClosed = isClosed
      call.note(.index(index.name, index.description))
    }
    return Response(
      status: 200, ["acknowledged": true, "shards_acknowledged": true])
  }

  // Settings.

  private static func settings(_ call: Call) throws(SearchFault) -> Response {
    let globs = (call.arguments["name"] ?? "*").split(separator: ",").map {
      Glob($0 == "_all" ? "*" : String($0))
    }
    let members = try meant(call).map { index in
      var shown = IndexSettings()
      for (name, value) in index.settings.values where globs.contains(where: { $0.matches(name) }) {
        shown[name] = value
      }
      return JSON.Member(index.name, ["settings": json(shown, isFlat: flag(call))])
    }
    return Response(status: 200, .object(members))
  }

  private static func changeSettings(_ call: Call) throws(SearchFault) -> Response {
    let body = try call.body()
    let settings = IndexSettings(body["settings"] ?? body)
    try settings.checkNames()
    let fixed = [
      "index.number_of_shards", "index.uuid", "index.creation_date", "index.provided_name",
    ]
    for resolved in try call.indices(
      call.arguments["index"], try Call.Expansion(call.url, or: .init(closed: true)))
    {
      let index = resolved.index
      for name in settings.values.keys.sorted() {
        if fixed.contains(name) {
          throw .illegalArgument("final \(index.name) setting [\(name)], not updateable")
        }
        guard index.isClosed || !name.hasPrefix("index.analysis.") else {
          throw .illegalArgument(
            "Can't update non dynamic settings [[\(name)]] for open indices [[\(index.name)/"
              + "\(index.uuid)]]")
        }
      }
      var merged = index.settings
      if call.parameters.flag("preserve_existing") {
        var missing = settings
        for name in merged.values.keys { missing[name] = merged[name] }
        merged.merge(missing)
      } else {
        merged.merge(settings)
      }
      try IndexSettings.check(merged)
      if settings.values.keys.contains(where: { $0.hasPrefix("index.analysis.") }) {
        _ = try AnalysisRegistry(merged.nested["index"] ?? .object([]))
      }
      try index.change(settings: merged)
      call.note(.index(index.name, index.description))
    }
    return Response(status: 200, done)
  }

  // Fields.

  private static func mapping(_ call: Call) throws(SearchFault) -> Response {
    let indices = try meant(call)
    return Response(
      status: 200,
      .object(indices.map { .init($0.name, ["mappings": $0.mapping.description]) }))
  }

  private static func changeMapping(_ call: Call) throws(SearchFault) -> Response {
    let body = try call.body()
    guard body.isObject, !body.members.isEmpty else {
      throw .validation("mapping source is missing")
    }
    for resolved in try call.indices(
      call.arguments["index"], try Call.Expansion(call.url, or: .init(closed: true)))
    {
      var mapping = resolved.index.mapping
      try mapping.merge(body)
      try resolved.index.change(mapping: mapping)
      call.note(.index(resolved.index.name, resolved.index.description))
    }
    return Response(status: 200, done)
  }

  private static func fieldMapping(_ call: Call) throws(SearchFault) -> Response {
    let globs = (call.arguments["fields"] ?? "*").split(separator: ",").map { Glob(String($0)) }
    let members = try meant(call).map { index in
      let fields = index.mapping.fields.values.filter { field in
        field.shingleSize == 1 && !field.isPrefixField && globs.contains { $0.matches(field.name) }
      }.sorted { $0.name < $1.name }
      let mappings = fields.map { field in
        let own = field.name.split(separator: ".").last.map(String.init) ?? field.name
        return JSON.Member(
          field.name,
          [
            "full_name": .string(field.name),
            "mapping": .object([.init(own, field.parameters)]),
          ])
      }
      return JSON.Member(index.name, ["mappings": .object(mappings)])
    }
    return Response(status: 200, .object(members))
  }
}
