import DataFormats
import EngineAPI

/// An Excel workbook: its list of sheets, and the data that they share.
///
/// The main part lists the sheets. The shared string table stores each string once, and the styles
/// determine which numbers are dates.
///
/// **Source:** ECMA-376, part 1, 18 "SpreadsheetML".
struct Workbook {
  struct Sheet: Equatable {
    var name: String
    var path: String
    var isHidden: Bool
  }

  /// Excel's row limit.
  static let rowCountMax = 1_048_576

  let parts: PackageParts
  private(set) var sheets: [Sheet] = []
  private(set) var startsIn1904 = false
  private(set) var strings = SharedStrings()
  /// The number format of each cell style, by style index.
  private(set) var formats: [NumberFormat] = []

  /// - Parameter name: the file's, for errors.
  init(_ archive: ZipArchive, name: String) throws(EngineError) {
    parts = PackageParts(archive)
    let root = try parts.relationships(of: "")
    let main = root.first { $0.type == "officeDocument" }?.path ?? "xl/workbook.xml"
    if main.hasSuffix(".bin") { throw ForeignFormat.binaryWorkbook.error(for: name) }
    guard let xml = try parts.xml(at: main) else {
      if parts.contains("content.xml") { throw ForeignFormat.openDocument.error(for: name) }
      throw .file(
        "it is a ZIP file, but not an Excel workbook",
        hint: "Unzip it and import the extracted files.")
    }
    let relationships = try parts.relationships(of: main)
    try readSheets(xml, relationships)
    if let xml = try part("styles", relationships) { try readStyles(xml) }
    if let xml = try part("sharedStrings", relationships) {
      strings = try SharedStrings(xml, archive.budget)
    }
  }

  /// The part of a type. Without a relationship of that type, it is found by its usual name.
  private func part(_ type: String, _ relationships: [PackageParts.Relationship])
    throws(EngineError) -> XMLReader?
  {
    try parts.xml(at: relationships.first { $0.type == type }?.path ?? "xl/\(type).xml")
  }

  private mutating func readSheets(_ xml: XMLReader, _ relationships: [PackageParts.Relationship])
    throws(EngineError)
  {
    let targets = Dictionary(relationships.map { ($0.id, $0) }) { first, _ in first }
    while let event = try xml.next() {
      guard event == .open else { continue }
      // Extensions have elements of the same names, in namespaces of their own.
      if xml.isNamed("extLst") || xml.isNamed("AlternateContent") {
        try xml.skipElement()
      } else if xml.isNamed("workbookPr") {
        startsIn1904 = ["1", "true"].contains(xml.attributeText("date1904") ?? "")
      } else if xml.isNamed("sheet") {
        // The namespace of `r:id` may have any prefix.
        let target = xml.attributes.first { $0.name == "id" }.flatMap { targets[$0.value] }
        guard let target, target.type != "chartsheet" else { continue }
        sheets.append(
          Sheet(
            name: xml.attributeText("name") ?? "", path: target.path,
            isHidden: xml.attribute("state") != nil && xml.attributeText("state") != "visible"))
      }
    }
  }

  /// The sheet with the given name; for nil, the first visible sheet.
  func sheet(named name: String?) throws(EngineError) -> Sheet {
    let lower = name?.lowercased()
    let found =
      name == nil
      ? sheets.first { !$0.isHidden } ?? sheets.first
      : sheets.first { $0.name == name } ?? sheets.first { $0.name.lowercased() == lower }
    if let found { return found }
    let names = sheets.map(\.name)
    throw .option(
      name.map { "there is no sheet '\($0)'" } ?? "the workbook has no sheet",
      hint: names.isEmpty ? nil : "Available: \(names.joined(separator: ", "))")
  }

  private mutating func readStyles(_ xml: XMLReader) throws(EngineError) {
    var custom: [Int: NumberFormat] = [:]
    var isInCells = false
    while let event = try xml.next() {
      if event == .close, xml.isNamed("cellXfs") { return }
      guard event == .open else { continue }
      if xml.isNamed("numFmt"), let id = xml.attributeText("numFmtId").flatMap({ Int($0) }) {
        custom[id] = NumberFormat(code: xml.attributeText("formatCode") ?? "")
      } else if xml.isNamed("cellXfs") {
        isInCells = true
      } else if isInCells, xml.isNamed("xf") {
        let id = xml.attributeText("numFmtId").flatMap { Int($0) } ?? 0
        formats.append(custom[id] ?? NumberFormat(builtIn: id))
      }
    }
  }
}

/// The workbook's shared string table, stored contiguously.
struct SharedStrings {
  private var bytes: [UInt8] = []
  private var ends: [Int] = []

  init() {}

  init(_ xml: XMLReader, _ budget: StatementBudget) throws(EngineError) {
    var checkedBytes = 1 << 20
    while let event = try xml.next() {
      guard event == .open, xml.isNamed("si") else { continue }
      try Self.readText(xml, until: "si", into: &bytes)
      ends.append(bytes.count)
      guard case let sizeBytes = bytes.count + 8 * ends.count, sizeBytes > checkedBytes else {
        continue
      }
      checkedBytes = sizeBytes + sizeBytes / 4
      try budget.checkLimits(taking: 2 * checkedBytes)
    }
  }

  subscript(index: Int) -> ArraySlice<UInt8>? {
    guard ends.indices.contains(index) else { return nil }
    return bytes[(index == 0 ? 0 : ends[index - 1])..<ends[index]]
  }

  /// Concatenates the text runs of an element, skipping phonetic hints (`rPh`).
  static func readText(_ xml: XMLReader, until name: StaticString, into output: inout [UInt8])
    throws(EngineError)
  {
    var isText = false
    var run: [UInt8] = []
    let start = output.count
    while let event = try xml.next() {
      switch event {
      case .open:
        if xml.isNamed("rPh") { try xml.skipElement() } else { isText = xml.isNamed("t") }
      case .text:
        if isText { run += xml.text }
        try xml.checkSize(output.count - start + run.count)
      case .close:
        output += unescaped(run)
        run.removeAll(keepingCapacity: true)
        isText = false
        if xml.isNamed(name) { return }
      }
    }
  }

  /// Decodes a leading escape such as `_x000D_`, used for characters that XML cannot represent.
  static func escape(at text: ArraySlice<UInt8>) -> Unicode.Scalar? {
    let code = text.prefix(7)
    guard code.count == 7, code.starts(with: "_x".utf8), code.last == UInt8(ascii: "_") else {
      return nil
    }
    let digits = code.dropFirst(2).dropLast()
    guard digits.allSatisfy(Hexadecimal.isDigit) else { return nil }
    return UInt32(String(decoding: digits, as: UTF8.self), radix: 16).flatMap(Unicode.Scalar.init)
  }

  private static func unescaped(_ text: [UInt8]) -> [UInt8] {
    guard text.contains(UInt8(ascii: "_")) else { return text }
    var result: [UInt8] = []
    var position = 0
    while position < text.count {
      if text[position] == UInt8(ascii: "_"), let scalar = escape(at: text[position...]) {
        result += Array(String(scalar).utf8)
        position += 7
      } else {
        result.append(text[position])
        position += 1
      }
    }
    return result
  }
}
