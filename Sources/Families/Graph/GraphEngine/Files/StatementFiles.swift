import EngineAPI

/// The files that a statement reads. Engines do not open files, so the shell reads them and appends
/// them to the statement text.
struct StatementFiles {
  /// The file of `\copy LOAD CSV …`, which is used for any file name in the statement.
  private var singleFile: [UInt8]?
  private var files: [AttachedFiles.File] = []

  init() {}

  /// Detaches the appended files from a statement's text.
  init(takenFrom text: inout [UInt8]) {
    if text.contains(0) {
      (text, files) = AttachedFiles.split(text)
    } else {
      singleFile = Self.attachment(of: &text)
    }
  }

  /// Removes and returns the file content that follows a LOAD CSV statement.
  private static func attachment(of text: inout [UInt8]) -> [UInt8]? {
    let start = text.drop(while: ASCII.isSpace)
    guard let first = start.first, first | 0x20 == UInt8(ascii: "l"),
      String(decoding: start.prefix(8), as: UTF8.self).uppercased() == "LOAD CSV",
      case .statement(let count) = CypherExtent.find(in: text.span, isAtEnd: true),
      count < text.count, text[count] == 0x0A
    else { return nil }
    defer { text.removeSubrange(count...) }
    return Array(text[(count + 1)...])
  }

  /// Resolves a URL to a path. `file:///people.csv` is `people.csv` in the current directory, which
  /// serves as Neo4j's import directory.
  /// - Throws: for any other URL scheme, because an engine does not use the network.
  static func path(of address: String) throws(EngineError) -> String {
    if address.prefix(5).lowercased() == "file:" {
      let path = address.dropFirst(5).drop { $0 == "/" }
      return path.isEmpty ? address : String(path)
    }
    let scheme = address.prefix { $0.isLetter || $0.isNumber }
    guard address[scheme.endIndex...].hasPrefix("://") else { return address }
    throw EngineError(
      "ExternalResourceFailed", .unsupported, "loading from \(scheme):// URLs is not supported",
      hint: "Download the file into the current folder, and load it as 'file:///NAME'.")
  }

  func attachment(named name: String) -> [UInt8]? { files.first { $0.name == name }?.content }

  func content(of address: GraphValue) throws(EngineError) -> [UInt8] {
    guard case .text(let text) = address else {
      throw .type("A file URL must be a String, not \(address.typeNameWithArticle)")
    }
    if let singleFile { return singleFile }
    let path = try Self.path(of: String(decoding: text, as: UTF8.self))
    guard let content = attachment(named: path) else {
      throw EngineError(
        "ExternalResourceFailed", .unsupported, "cannot open the file: \(path)",
        hint: "The file name must be a string literal or a parameter (:param)."
      )
    }
    return content
  }
}

/// Finds the files that a statement refers to.
struct FileFinder {
  let session: GraphSession
  let meter: StackMeter
  private(set) var paths: [String] = []

  init(_ session: GraphSession, _ meter: StackMeter) {
    self.session = session
    self.meter = meter
  }

  /// A cheap check for `load` or `import`, which avoids parsing the many statements that read no
  /// file.
  static func mayRead(_ text: Span<UInt8>) -> Bool {
    guard text.count <= 1 << 20 else { return false }
    let words: [StaticString] = ["load", "import"]
    for start in 0..<text.count {
      let letter = text[start] | 0x20
      guard letter == UInt8(ascii: "l") || letter == UInt8(ascii: "i") else { continue }
      for word in words where start + word.utf8CodeUnitCount <= text.count {
        var length = 0
        while length < word.utf8CodeUnitCount, text[start + length] | 0x20 == word.utf8Start[length]
        {
          length += 1
        }
        if length == word.utf8CodeUnitCount { return true }
      }
    }
    return false
  }

  mutating func search(_ text: [UInt8]) {
    guard !meter.isExhausted else { return }
    // Ignore syntax errors here; they are reported when the statement runs.
    do throws(EngineError) {
      var parser = try CypherParser(text, meter)
      guard case .query(let query, _) = try parser.statement() else { return }
      search(query, [:])
    } catch {}
  }

  /// - Parameter known: variables with constant values, as in `WITH 'x.csv' AS file`.
  private mutating func search(_ query: Query, _ known: [String: Expression]) {
    for part in query.parts {
      var known = known
      for clause in part.clauses {
        switch clause {
        case .project(let projection):
          for item in projection.items {
            let value = item.expression.replacing(known)
            known[item.name] = value.freeVariables.isEmpty ? value : nil
          }
        case .loadCSV(let load): add(load.address, known)
        case .subquery(let call): search(call.query, known)
        case .call(let call):
          guard let arguments = call.arguments, let first = arguments.first else { continue }
          if call.name.hasPrefix("apoc.load.") || call.name.contains(".import.") {
            add(first, known)
          } else if GraphProcedure.runningProcedures.contains(where: { $0.name == call.name }) {
            for case .text(let text) in arguments.map(\.kind) { search(text) }
          }
        default: break
        }
      }
    }
  }

  private mutating func add(_ address: Expression, _ known: [String: Expression]) {
    let address = address.replacing(known)
    // A replay already has the files and skips this search, so it must not consume the session's
    // random numbers.
    guard address.freeVariables.isEmpty,
      case .text(let text)? = try? session.value(
        of: address, session.parameters, random: SeededRandom(seed: 0)),
      let path = try? StatementFiles.path(of: String(decoding: text, as: UTF8.self))
    else { return }
    if !paths.contains(path) { paths.append(path) }
  }
}

extension Expression {
  /// The expression with the given variables replaced by their values.
  fileprivate func replacing(_ known: [String: Expression]) -> Expression {
    replacing { part in if case .variable(let name) = part.kind { known[name] } else { nil } }
  }
}
