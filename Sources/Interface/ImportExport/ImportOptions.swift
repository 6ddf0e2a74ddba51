import DataFormats
import EngineAPI

/// User overrides for the settings that are inferred from a file.
///
/// `\import` takes them as `separator=; header=no`.
public struct ImportOptions: Equatable, Sendable {
  /// An option's name, syntax and summary, for help and completion.
  public struct Option: Sendable {
    public var name: String
    public var syntax: String
    public var summary: String
  }

  public static let all = [
    Option(name: "into", syntax: "NAME", summary: "the table name (default: the file name)"),
    Option(name: "separator", syntax: "; | , | tab | none", summary: "the field separator"),
    Option(
      name: "header", syntax: "yes | no", summary: "whether the first row holds the column names"),
    Option(name: "skip", syntax: "COUNT", summary: "rows to skip above the header"),
    Option(name: "omit", syntax: "LINE,…", summary: "lines to leave out, such as totals"),
    Option(name: "quotes", syntax: "yes | no", summary: "whether quotes enclose cells"),
    Option(
      name: "encoding", syntax: "utf-8 | windows-1252 | windows-1250 | utf-16le | NAME",
      summary: "the character encoding"),
    Option(name: "decimal", syntax: ". | ,", summary: "the decimal mark"),
    Option(name: "dates", syntax: "dmy | mdy", summary: "whether 01/02 is in February or January"),
    Option(name: "years", syntax: "YEAR", summary: "the earliest year that two digits can mean"),
    Option(
      name: "types", syntax: "COLUMN=TYPE,…",
      summary: ValueType.allCases.map(\.rawValue).joined(separator: ", ")),
    Option(name: "null", syntax: "WORD,…", summary: "words to read as NULL"),
    Option(name: "blank", syntax: "skip | null", summary: "what a row without values is"),
    Option(
      name: "key", syntax: "COLUMN | none",
      summary: "the key column, in kv, cql, stream, doc and search"),
    Option(name: "sheet", syntax: "NAME", summary: "the workbook sheet (default: the first)"),
    Option(name: "table", syntax: "NAME", summary: "one table of a SQLite database"),
    Option(
      name: "rows", syntax: "MEMBER | none",
      summary: "the member of a JSON object that holds the rows"),
    Option(
      name: "as", syntax: "csv | json | xlsx",
      summary: "the file format, overriding the extension"),
  ]

  /// The file format.
  public enum Format: String, CaseIterable, Sendable {
    case delimited = "csv"
    case json
    case workbook = "xlsx"
  }

  /// The field separator; `none` for a file with a single column.
  public enum Separator: Equatable, Sendable {
    case byte(UInt8)
    case none
  }

  public var target: String?
  public var separator: Separator?
  public var hasQuotes = true
  public var hasHeader: Bool?
  public var skippedCount: Int?
  public var omittedLines: Set<Int> = []
  public var encoding: TextEncoding?
  public var hasDecimalComma: Bool?
  /// Whether dates are written day first; nil to infer it.
  public var startsWithDay: Bool?
  /// The first of the hundred years that two digits stand for.
  public var firstYear: Int?
  public var types: [TableShape.Column] = []
  public var nullWords: [String] = []
  public var keepsBlankRows = false
  public var sheet: String?
  public var table: String?
  public var format: Format?
  /// The JSON member that holds the rows; empty for none, nil to infer it.
  public var rowsMember: String?
  /// The name of the key column; empty for none, nil to infer it.
  public var key: String?
  /// The names of the options that were given.
  public private(set) var names: [String] = []

  public init() {}

  /// Whether an option needs the file to be read as columns.
  var refersToColumns: Bool { convertsValues || key?.isEmpty == false }

  var convertsValues: Bool {
    !types.isEmpty || !nullWords.isEmpty || hasDecimalComma != nil || startsWithDay != nil
      || firstYear != nil
  }

  /// One warning for each option that does not apply to a file.
  public static func warnings(unused names: [String], file: String) -> [Notice] {
    names.map { .warning("the option `\($0)` has no effect on \(file)") }
  }

  /// The option that gives a column a type, as a user would type it.
  static func option(_ column: String, as type: ValueType) -> String {
    let value = "\(column)=\(type.rawValue)"
    return column.contains(" ") ? "types='\(value)'" : "types=\(value)"
  }

  /// Parses the options that follow the file name.
  /// - Throws: `usage` for an unknown option, with the closest match as a hint.
  public init(parsing words: ArraySlice<String>) throws(EngineError) {
    var (rest, lastName) = (words, "")
    while let word = rest.popFirst() {
      let typed = NamedValue(word)
      var (name, value) = (typed.name, typed.hasValue ? typed.value : nil)
      if name.lowercased() == "into", value == nil { value = rest.popFirst() }
      // After `types`, further words of this form name columns.
      if lastName == "types", Self.type(typed.value.lowercased()) != nil {
        (name, value) = (lastName, word)
      }
      lastName = name.lowercased()
      guard let option = Self.all.first(where: { $0.name == name.lowercased() }) else {
        throw .option(
          "there is no option '\(name)'",
          hint: name.contains(".")
            ? "Put a file name with spaces in quotes."
            : NearestName.hint(name, among: Self.all.map(\.name))
              ?? "Available: \(Self.all.map(\.name).joined(separator: ", "))")
      }
      guard let value else {
        throw .option("'\(name)' needs a value: \(option.name)=\(option.syntax)")
      }
      try set(option, value)
      if !names.contains(option.name) { names.append(option.name) }
    }
  }

  private mutating func set(_ option: Option, _ value: String) throws(EngineError) {
    let wrong = EngineError.option("'\(option.name)' must be \(option.syntax), not '\(value)'")
    switch option.name {
    case "into": target = value
    case "separator":
      guard let read = Self.separator(value) else { throw wrong }
      separator = read
    case "header":
      guard let flag = Self.flag(value) else { throw wrong }
      hasHeader = flag
    case "quotes":
      guard let flag = Self.flag(value) else { throw wrong }
      hasQuotes = flag
    case "years":
      guard let year = Int(value), (1000...9900).contains(year) else { throw wrong }
      firstYear = year
    case "table": table = value
    case "blank":
      guard let keeps = ["skip": false, "null": true][value.lowercased()] else { throw wrong }
      keepsBlankRows = keeps
    case "skip":
      guard let count = Int(value), count >= 0 else { throw wrong }
      skippedCount = count
    case "omit":
      let lines = value.split(separator: ",").map { Int($0) ?? 0 }
      guard !lines.isEmpty, lines.allSatisfy({ $0 > 0 }) else { throw wrong }
      omittedLines.formUnion(lines)
    case "encoding": encoding = try TextEncoding(option: value)
    case "decimal":
      guard let mark = [",": true, "comma": true, ".": false, "point": false][value] else {
        throw wrong
      }
      hasDecimalComma = mark
    case "dates":
      guard let order = ["dmy": true, "mdy": false][value.lowercased()] else { throw wrong }
      startsWithDay = order
    case "types": try addTypes(value)
    case "null": nullWords += value.split(separator: ",").map(String.init)
    case "key": key = value == "none" ? "" : value
    case "sheet": sheet = value
    case "rows": rowsMember = value == "none" ? "" : value
    default:
      guard let read = Format(rawValue: value.lowercased()) else { throw wrong }
      format = read
    }
  }

  private static func separator(_ value: String) -> Separator? {
    switch value.lowercased() {
    case "tab", "\\t": return .byte(9)
    case "comma": return .byte(UInt8(ascii: ","))
    case "semicolon": return .byte(UInt8(ascii: ";"))
    case "pipe": return .byte(UInt8(ascii: "|"))
    case "none": return Separator.none
    default:
      guard value.utf8.count == 1, let byte = value.utf8.first, byte >= 0x20, byte < 0x7F,
        byte != UInt8(ascii: "\"")
      else { return nil }
      return .byte(byte)
    }
  }

  private static func flag(_ value: String) -> Bool? {
    switch value.lowercased() {
    case "yes", "on", "true", "1": true
    case "no", "off", "false", "0": false
    default: nil
    }
  }

  private mutating func addTypes(_ value: String) throws(EngineError) {
    for part in value.split(separator: ",") {
      guard let equals = part.lastIndex(of: "=") else {
        throw .option("'types' must be COLUMN=TYPE, not '\(part)'")
      }
      let word = part[part.index(after: equals)...].lowercased()
      guard let type = Self.type(word) else {
        let known = ValueType.allCases.map(\.rawValue)
        throw .option(
          "there is no type '\(word)'",
          hint: NearestName.hint(word, among: known)
            ?? "Available: \(known.joined(separator: ", "))")
      }
      types.append(TableShape.Column(String(part[..<equals]), type))
    }
  }

  private static func type(_ word: String) -> ValueType? {
    let others: [String: ValueType] = [
      "int": .integer, "bigint": .integer, "numeric": .decimal, "number": .decimal,
      "float": .real, "double": .real, "bool": .boolean, "string": .text, "varchar": .text,
      "timestamptz": .instant, "datetime": .timestamp, "jsonb": .json,
    ]
    return ValueType(rawValue: word) ?? others[word]
  }
}
