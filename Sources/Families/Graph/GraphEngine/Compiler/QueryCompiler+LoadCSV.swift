import DataFormats
import EngineAPI

/// LOAD CSV, and the hidden variables that `linenumber()` and `file()` read.
extension QueryCompiler {
  func loadCSV(_ load: LoadCSV, in scope: Scope) throws(EngineError) -> CompiledClause {
    guard scope[load.variable] == nil else {
      throw .syntax("Variable `\(load.variable)` already declared", at: load.span)
    }
    let address = try compile(load.address, in: scope)
    let (slot, lineSlot, fileSlot) = (makeSlot(), makeSlot(), makeSlot())
    var next = scope
    next.add(load.variable, slot: slot, type: load.hasHeaders ? .map : .list)
    next.add(Scope.csvVariable(of: "linenumber"), slot: lineSlot, type: .integer)
    next.add(Scope.csvVariable(of: "file"), slot: fileSlot, type: .text)
    addLine("LoadCSV", load.variable, estimatedRows * 1000)
    let stage = rowStage { (frame, next) throws(EngineError) in
      let url = try address.evaluate(frame)
      let file = Self.doublingEscapedQuotes(
        try frame.context.files.content(of: url), load.separator)
      let path = try GraphValue.text("/" + StatementFiles.path(of: ValueText.plain(url)))
      var reader = CSVReader(file, CSVDialect(delimiter: load.separator))
      let names = load.hasHeaders ? reader.names() : []
      var lineNumber: Int64 = load.hasHeaders ? 1 : 0
      while let fields = reader.next() {
        try frame.context.compute()
        if reader.hasOpenQuote { break }
        let cells = fields.map {
          $0.value.isEmpty && !$0.isQuoted ? GraphValue.null : .text($0.value)
        }
        if load.hasHeaders {
          var map = GraphMap()
          for (index, name) in names.enumerated() {
            map.set(name, index < cells.count ? cells[index] : .null)
          }
          frame.slots[slot] = .map(map)
        } else {
          frame.slots[slot] = .list(cells)
        }
        lineNumber += 1
        (frame.slots[lineSlot], frame.slots[fileSlot]) = (.integer(lineNumber), path)
        guard try next(frame) else { return false }
      }
      guard !reader.hasOpenQuote else {
        throw EngineError(
          "ExternalResourceFailed", .syntax,
          "\(ValueText.plain(url)) has a quote that is opened and never closed")
      }
      return true
    }
    return ([stage], next, nil)
  }

  /// Inside quotes, Neo4j reads `\"` like `""`, and `\\` as one backslash. Rewrites both to RFC
  /// 4180.
  private static func doublingEscapedQuotes(_ file: [UInt8], _ separator: UInt8) -> [UInt8] {
    let (quote, backslash) = (UInt8(ascii: "\""), UInt8(ascii: "\\"))
    guard file.contains(backslash) else { return file }
    var rest = file[...]
    var (result, isQuoted): ([UInt8], Bool) = ([], false)
    while let byte = rest.popFirst() {
      if isQuoted, byte == backslash, rest.first == quote || rest.first == backslash {
        result += rest.popFirst() == quote ? [quote, quote] : [backslash]
        continue
      }
      // A quote opens a field only at its start, or as the second of a doubled pair.
      if byte == quote {
        isQuoted = !isQuoted && [separator, 0x0A, 0x0D, quote].contains(result.last ?? separator)
      }
      result.append(byte)
    }
    return result
  }
}

extension Scope {
  /// The hidden variable that a function of LOAD CSV reads.
  static func csvVariable(of function: String) -> String { "\u{0}LOAD CSV \(function)" }

  /// The hidden variables of the latest LOAD CSV, which stay in scope until rows are grouped.
  var csvPosition: Scope { keeping { $0.name.hasPrefix(Self.csvVariable(of: "")) } }
}

extension GraphFunction {
  /// `linenumber()` and `file()` outside a LOAD CSV. Inside one, the compiler reads the hidden
  /// variables instead.
  static let csvFunctions: [GraphFunction] = [
    .many("linenumber", 0...0, .integer) { _, _ in .null },
    .many("file", 0...0, .text) { _, _ in .null },
  ]
}
