import UnicodeText
import DataFormats
import EngineAPI

/// Procedures that import and export data, using files opened by the shell or inline text.
extension GraphProcedure {
  private static func json(_ content: [UInt8]) throws(EngineError) -> [JSON] {
    do throws(JSON.SyntaxError) { return [try JSON(parsing: content)] } catch {}
    // Fall back to JSON Lines: one value per line.
    var values: [JSON] = []
    for line in content.split(separator: 0x0A) where !line.allSatisfy(ASCII.isSpace) {
      do throws(JSON.SyntaxError) { values.append(try JSON(parsing: Array(line))) } catch {
        throw .argument("The file is not valid JSON")
      }
    }
    return values
  }

  /// Evaluates a JSON path such as `$.items[*].name` or `$[0]`.
  private static func select(_ path: String, from values: [JSON]) throws(EngineError) -> [JSON] {
    var values = values
    var rest = Substring(path)
    if rest.first == "$" { rest.removeFirst() }
    while let mark = rest.popFirst() {
      let part = rest.prefix { $0 != "." && $0 != "[" }
      switch mark {
      case "." where !part.isEmpty && part != "*":
        values = values.compactMap { $0[String(part)] }
        rest = rest.dropFirst(part.count)
      case "[":
        guard let end = rest.firstIndex(of: "]") else { fallthrough }
        let inner = rest[..<end].filter { $0 != "'" && $0 != "\"" }
        rest = rest[rest.index(after: end)...]
        guard !inner.contains(where: { "?:,(".contains($0) }) else { fallthrough }
        values = values.flatMap { value -> [JSON] in
          guard case .array(let items) = value else { return value[inner].map { [$0] } ?? [] }
          if inner == "*" { return items }
          return Int(inner).flatMap { items.indices.contains($0) ? [items[$0]] : nil } ?? []
        }
      default: throw .argument("The path \(path) is not supported; use $.name, [0] or [*]")
      }
    }
    return values
  }

  static let fileProcedures: [GraphProcedure] =
    [
      GraphProcedure(
        name: "apoc.load.json", summary: "the values of a JSON file",
        parameters: [
          .any("urlOrKeyOrBinary"), .init("path", .text, or: .text("")), .map("config"),
        ],
        columns: [("value", .map)], readsGraph: false
      ) { (arguments, frame, emit) throws(EngineError) in
        try Options.readAPOC(arguments[2], of: "apoc.load.json", frame.context) {
          (options) throws(EngineError) in
          try readSource(options)
          try options.refuse("pathOptions", "binary")
        }
        let values = try select(
          ValueText.plain(arguments[1]),
          from: try json(try frame.context.files.content(of: arguments[0])))
        for value in values {
          var items = [value]
          if case .array(let elements) = value,
            elements.allSatisfy({ if case .object = $0 { true } else { false } })
          {
            items = elements
          }
          for item in items {
            try frame.context.step()
            // APOC wraps a value that is not a map.
            let value = GraphValue(item)
            guard try emit([value.typeName == "Map" ? value : .map(["result": value])]) else {
              return
            }
          }
        }
      },
      loadCSV, loadXML, importGraphML, importWholeGraphML, importEdges, EntityBatch.procedure,
    ]
    + GraphWriter.Form.allCases.filter { $0 != .gv }.flatMap { form in
      [
        exporting(form, "all", "the whole graph", []) { (_, _, frame) throws(EngineError) in
          Subgraph(all: frame.store)
        },
        exporting(form, "query", "the result of a query", [.text("query")]) {
          (arguments, parameters, frame) throws(EngineError) in
          var part = Subgraph()
          for row in try NestedQuery(arguments[0], mayWrite: false, frame.context)
            .rows(parameters, frame.context)
          {
            for value in row { part.add(value, frame.store) }
          }
          part.connect(frame.store)
          return part
        },
        exporting(form, "data", "some nodes and relationships", [.list("nodes"), .list("rels")]) {
          (arguments, _, frame) throws(EngineError) in
          var part = Subgraph()
          for value in arguments.prefix(2) { part.add(value, frame.store) }
          return part
        },
      ]
    }

  // Import procedures.

  /// The options that all loading procedures have.
  private static func readSource(_ options: Options) throws(EngineError) {
    try options.accept("failOnError", onlyAs: true)
    try options.refuse("compression", "charset", "headers")
  }

  private static let loadCSV = GraphProcedure(
    name: "apoc.load.csv", summary: "the lines of a CSV file",
    parameters: [.any("urlOrBinary"), .map("config")],
    columns: [("lineNo", .integer), ("list", .list), ("map", .map)], readsGraph: false
  ) { (arguments, frame, emit) throws(EngineError) in
    let (separator, hasHeader, skip, limit, ignored, nulls) = try Options.readAPOC(
      arguments[1], of: "apoc.load.csv", frame.context
    ) { (options) throws(EngineError) in
      try readSource(options)
      try options.refuse(
        "mapping", "results", "arraySep", "quoteChar", "escapeChar", "ignoreQuotations")
      return (
        try options.text("sep").map { Array(($0 == "TAB" ? "\t" : $0).utf8) } ?? Array(",".utf8),
        try options.boolean("header") ?? true, try options.integer("skip", in: 0 ... .max) ?? 0,
        try options.integer("limit", in: 0 ... .max) ?? .max, try options.texts("ignore") ?? [],
        try options.texts("nullValues")?.map { Array($0.utf8) } ?? []
      )
    }
    guard separator.count == 1 else { throw .argument("`sep` must be one character or 'TAB'") }
    var reader = CSVReader(
      try frame.context.files.content(of: arguments[0]), CSVDialect(delimiter: separator[0]))
    let allNames = hasHeader ? reader.names() : []
    let names = allNames.filter { !ignored.contains($0) }
    var line = 0
    while line - skip < limit, let cells = reader.next() {
      try frame.context.step()
      defer { line += 1 }
      if line < skip { continue }
      let fields = cells.indices.filter { $0 >= allNames.count || !ignored.contains(allNames[$0]) }
        .map { nulls.contains(cells[$0].value) ? GraphValue.null : .text(cells[$0].value) }
      let map = GraphMap(merging: Array(zip(names, fields)))
      guard try emit([.count(line), .list(fields), hasHeader ? .map(map) : .null]) else { return }
    }
  }

  private static let loadXML = GraphProcedure(
    name: "apoc.load.xml", summary: "an XML file, or some of its elements, as maps",
    parameters: [
      .any("urlOrBinary"), .init("path", .text, or: .text("/")), .map("config"),
      .init("simple", .boolean, or: .boolean(false)),
    ], columns: [("value", .map)], readsGraph: false
  ) { (arguments, frame, emit) throws(EngineError) in
    try Options.readAPOC(arguments[2], of: "apoc.load.xml", frame.context, readSource)
    let root = try XMLElement(
      parsing: try frame.context.files.content(of: arguments[0]), frame.context)
    for element in try XMLPath(ValueText.plain(arguments[1])).elements(of: root, frame.context) {
      guard try emit([element.value(isSimple: arguments[3].isTrue)]) else { return }
    }
  }

  private static let importColumns: [(name: String, type: ValueType)] = [
    ("file", .text), ("format", .text), ("nodes", .integer), ("relationships", .integer),
    ("properties", .integer),
  ]

  private static let importGraphML = GraphProcedure(
    name: "apoc.import.graphml", summary: "the nodes and relationships of a GraphML file",
    parameters: [.any("urlOrBinaryFile"), .map("config")], columns: importColumns,
    isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    let (usualType, readsLabels, storesIDs) = try Options.readAPOC(
      arguments[1], of: "apoc.import.graphml", frame.context
    ) { (options) throws(EngineError) in
      try options.acceptWithoutEffect("batchSize", as: .integer)
      try options.refuse("source", "target", "compression")
      return (
        try options.text("defaultRelationshipType") ?? "RELATED",
        try options.boolean("readLabels") ?? false, try options.boolean("storeNodeIds") ?? false
      )
    }
    _ = try emit(
      try readGraphML(arguments[0], usualType: usualType, readsLabels: readsLabels, frame) { _ in
        storesIDs
      })
  }

  /// For `\import`, which keeps labels, and the node IDs that are names and not numbers like `n7`.
  private static let importWholeGraphML = GraphProcedure(
    name: "db.import.graphml", summary: "a GraphML file, with its labels and node names",
    parameters: [.text("file")], columns: importColumns, isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    _ = try emit(
      try readGraphML(arguments[0], usualType: "RELATED", readsLabels: true, frame) { id in
        Int(id.drop { $0.isLetter }) == nil
      })
  }

  /// - Returns: the values of ``importColumns``.
  private static func readGraphML(
    _ name: GraphValue, usualType: String, readsLabels: Bool, _ frame: Frame,
    storesID: (String) -> Bool
  ) throws(EngineError) -> [GraphValue] {
    let file = try GraphMLReader(try frame.context.files.content(of: name))
    let transaction = frame.context.transaction
    let before = transaction.counts.propertiesSet
    var nodes: [ExactText: NodeID] = [:]
    for element in file.nodes {
      try frame.context.step()
      var properties = element.properties
      if storesID(element.id), properties["id"] == nil { properties.set("id", .text(element.id)) }
      nodes[ExactText(element.id)] = try transaction.createNode(
        labelSet: frame.store.labelSet(readsLabels ? element.labels : []),
        properties: try QueryCompiler.properties(of: .map(properties), frame))
    }
    for element in file.edges {
      try frame.context.step()
      guard let start = nodes[ExactText(element.source)], let end = nodes[ExactText(element.target)]
      else {
        throw .argument(
          "The edge from \(element.source) to \(element.target) refers to a missing node")
      }
      _ = try transaction.createRelationship(
        frame.store.types.intern(element.labels.first ?? usualType), from: start, to: end,
        properties: try QueryCompiler.properties(of: .map(element.properties), frame))
    }
    return [
      name, .text("graphml"), .integer(Int64(file.nodes.count)),
      .integer(Int64(file.edges.count)), .integer(Int64(transaction.counts.propertiesSet - before)),
    ]
  }

  /// Imports an edge list: two names and an optional weight per line. Lines that start with `#` or
  /// `%` are comments.
  private static let importEdges = GraphProcedure(
    name: "db.import.edges", summary: "a relationship for each line of an edge list",
    parameters: [.text("file"), .text("label"), .text("type")], columns: importColumns,
    isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    let content = try frame.context.files.content(of: arguments[0])
    let transaction = frame.context.transaction
    let before = transaction.counts.propertiesSet
    let labels = frame.store.labelSet([ValueText.plain(arguments[1])])
    let (id, weight) = (frame.store.keys.intern("id"), frame.store.keys.intern("weight"))
    var nodes: [[UInt8]: NodeID] = [:]
    func node(_ name: [UInt8]) throws(EngineError) -> NodeID {
      if let known = nodes[name] { return known }
      let node = try transaction.createNode(
        labelSet: labels, properties: [Property(key: id, value: NumberText.value(of: name))])
      nodes[name] = node
      return node
    }
    var (line, count) = (0, 0)
    for text in content.split(separator: 0x0A, omittingEmptySubsequences: false) {
      line += 1
      try frame.context.step()
      let words = text.split { ASCII.isSpace($0) || $0 == UInt8(ascii: ",") }.map(Array.init)
      guard let first = words.first, first[0] != UInt8(ascii: "#"), first[0] != UInt8(ascii: "%")
      else { continue }
      guard words.count > 1 else { throw .argument("Line \(line) names one node only") }
      let measure = words.count > 2 ? NumberText.number(in: words[2]) : nil
      let properties = measure.map { [Property(key: weight, value: $0)] } ?? []
      _ = try transaction.createRelationship(
        frame.store.types.intern(ValueText.plain(arguments[2])), from: try node(first),
        to: try node(words[1]),
        properties: properties)
      count += 1
    }
    _ = try emit([
      arguments[0], .text("edges"), .integer(Int64(nodes.count)), .integer(Int64(count)),
      .integer(Int64(transaction.counts.propertiesSet - before)),
    ])
  }

  // Export procedures.

  /// - Returns: the parameters of the exported query.
  private static func readExport(_ options: Options) throws(EngineError) -> GraphMap {
    for key in ["stream", "streamStatements", "useTypes", "nodesOfRelationships"] {
      try options.accept(key, onlyAs: true)
    }
    if let format = try options.text("format"), format != "plain" {
      throw .unsupported("the format '\(format)' in \(options.owner)")
    }
    try options.acceptWithoutEffect("batchSize", "timeoutSeconds", as: .integer)
    try options.refuse(
      "cypherFormat", "useOptimizations", "separateFiles", "ifNotExists", "saveIndexNames",
      "saveConstraintNames", "awaitForIndexes", "writeNodeProperties", "caption", "source",
      "target", "storeNodeIds", "readLabels", "multipleRelationshipsWithType", "compression",
      "charset", "sampling", "samplingConfig")
    return try options.map("params") ?? [:]
  }

  private static func exporting(
    _ form: GraphWriter.Form, _ scope: String, _ what: String, _ parameters: [Parameter],
    _ part: @escaping @Sendable ([GraphValue], GraphMap, Frame) throws(EngineError) -> Subgraph
  ) -> GraphProcedure {
    GraphProcedure(
      name: "apoc.export.\(form.rawValue).\(scope)", summary: "\(what) as .\(form.rawValue)",
      parameters: parameters + [.init("file", .text, or: .null), .map("config")],
      columns: [
        ("file", .text), ("format", .text), ("nodes", .integer), ("relationships", .integer),
        ("data", .text),
      ]
    ) { (arguments, frame, emit) throws(EngineError) in
      guard arguments[parameters.count].isNull else {
        throw EngineError(
          "ExternalResourceFailed", .unsupported, "this procedure cannot write files in Loupe",
          hint: "\\export QUERY to graph.\(form.rawValue) writes one; with null in place of the "
            + "name, the column `data` has the text.")
      }
      let queryParameters = try Options.readAPOC(
        arguments[parameters.count + 1], of: "apoc.export.\(form.rawValue).\(scope)", frame.context,
        readExport)
      let part = try part(arguments, queryParameters, frame)
      var writer = GraphWriter(part, frame.store)
      _ = try emit([
        .null, .text(form.rawValue), .integer(Int64(part.nodes.count)),
        .integer(Int64(part.relationships.count)), .text(try writer.write(as: form)),
      ])
    }
  }
}
