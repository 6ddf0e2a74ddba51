import DataFormats
import EngineAPI
import TestKit
import Testing

@Suite struct CSVDialectTests {
  private static let copy = CSVDialect(opensQuotesAnywhere: true, lineEnds: .lineFeed)
  private static let backslash = CSVDialect(escape: UInt8(ascii: "\\"))
  private static let cqlsh = CSVDialect(
    escape: UInt8(ascii: "\\"), escapesAnywhere: true, opensQuotesAnywhere: true)

  /// The fields of the first line. An unterminated field ends in `…`.
  private static func fields(_ text: [UInt8], _ dialect: CSVDialect) -> [String] {
    var (values, start) = ([String](), 0)
    while true {
      var copy: [UInt8] = []
      let field = text.withUnsafeBufferPointer {
        dialect.field(in: $0, from: start, scratch: &copy)
      }
      let value = String(decoding: (field.isCopied ? copy : text)[field.range], as: UTF8.self)
      values.append(field.isUnterminated ? value + "…" : value)
      guard field.end < text.count, text[field.end] == UInt8(ascii: ",") else { return values }
      start = field.end + 1
    }
  }

  private static let rows: [(dialect: CSVDialect, text: String, fields: [String])] = [
    (CSVDialect(), "a,,\"b,\"\"c\"\"\nd\",\nx", ["a", "", "b,\"c\"\nd", ""]),
    (CSVDialect(), "a\"b,\"c\"d\"e\rx", ["a\"b", "cd\"e"]), (CSVDialect(), "\"a,b", ["a,b…"]),
    (copy, "a\"b,\"c,d\re,\"f\"\r\nx", ["ab,c", "d\re", "f"]), (copy, "a\r", ["a"]),
    (backslash, #""a\"b\\","c\d""#, [#"a"b\"#, #"c\d"#]),
    (cqlsh, #"a\,b,"c\d",e\"#, ["a,b", "cd", #"e\"#]),
    (CSVDialect(quote: nil), "\"a,b\"", ["\"a", "b\""]),
    (CSVDialect(lineEnds: .none), "a\nb,c\r", ["a\nb", "c\r"]),
  ]

  @Test(arguments: rows.indices)
  func `fields are split according to the dialect`(index: Int) {
    let row = Self.rows[index]
    #expect(Self.fields(Array(row.text.utf8), row.dialect) == row.fields)
  }

  @Test(arguments: [CSVDialect(), copy, backslash, cqlsh])
  func `a written line reads back unchanged`(dialect: CSVDialect) {
    forAll(seeds: 300) { random in
      let values = (0...random.below(4)).map { _ in
        (0..<random.below(5)).map { _ in Gen.oneOf(&random, ["a", ",", "\"", "\\", "\n", "\r"]) }
          .joined()
      }
      return Self.fields(dialect.line(values), dialect) == values ? nil : "\(values) changed"
    }
  }
}
