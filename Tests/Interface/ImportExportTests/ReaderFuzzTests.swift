import EngineAPI
import TestKit
import Testing

@testable import ImportExport

/// No file crashes the readers, and reading a file agrees with its inferred schema.
@Suite struct ReaderFuzzTests {
  private static let samples = [
    "id;name;price\r\n1;\"a;b\";1.234,5\r\n2;x;0,5\r\n",
    "Title,,\n\nid,when,ok\n1,2024-01-02,true\n2,2024-01-03 10:00,false\n",
    "sep=|\na|b\n\"1\"|\"two\nlines\"\n", "a\tb\n\\N\tx\\ty\n\\\\\t2\n",
    "[{\"id\": 1, \"t\": \"x\"},\n{\"id\": 2.5, \"n\": [1, {\"a\": null}]}]",
    "{\"a\": \"\\u00e9\"}\n{\"b\": true}\n", "{\"n\": 1, \"rows\": [{\"x\": 1}, {\"x\": \"y\"}]}",
    "d;n\n01/02/2024;1 234,5\n31.12.2024;-1'000\n1 Jan 2024;.5\n", "a,b\nt,yes\nf,no\n,\n",
  ]

  /// Bytes that are significant in at least one file format.
  private static let marks = Array("\"\",;|\t\n\r\\{}[]:0123456789.,-+eE /'tfTN\u{0}\u{FF}é".utf8)

  @Test func `a file is either rejected up front or read without errors`() {
    Fuzzing.run("files read", seeds: 12) { random, count in
      for _ in 0..<40 {
        var bytes = Array(Self.samples[random.below(Self.samples.count)].utf8)
        for _ in 0...random.below(6) where !bytes.isEmpty {
          let index = random.below(bytes.count)
          switch random.below(4) {
          case 0: bytes.remove(at: index)
          case 1: bytes[index] = UInt8(truncatingIfNeeded: random.next())
          case 2: bytes.insert(Self.marks[random.below(Self.marks.count)], at: index)
          default: bytes += bytes[index...].prefix(random.below(40))
          }
        }
        count += 1
        if let mismatch = Self.mismatch(in: bytes) { return mismatch }
      }
      return nil
    }
  }

  /// Types are inferred from all cells, so every cell must parse as its column's type.
  private static func mismatch(in bytes: [UInt8]) -> String? {
    guard let file = try? table(bytes, "a.dat") else { return nil }
    do {
      let rows = try cells(file)
      let text = String(decoding: bytes, as: UTF8.self).debugDescription
      return rows.count == file.rowCount ? nil : "\(rows.count) of \(file.rowCount) rows in \(text)"
    } catch { return "\(error) in \(String(decoding: bytes, as: UTF8.self).debugDescription)" }
  }

  @Test func `text values round-trip`() {
    let pieces = [
      "00123", "12", "1.5", "1,5", "a", "é", "\"", ",", ";", "\n", "\r", " ", "NULL", "\\N", "true",
      "2024-01-02", "31.12.2024", "{", "[1]", "=1+1", "\\", "\\\\", "\t", "'", "e",
    ]
    forAll(seeds: 100) { random in
      let width = 1 + random.below(4)
      let names = (0..<width).map { "column \($0)" }
      let separator = [",", ";", "\t", "|"][random.below(4)].utf8.first ?? 44
      var batch = RowBatch(columnCount: width + 1)
      var wanted: [[String?]] = []
      for number in 0..<random.below(8) {
        var row: [String?] = ["k\(number)"]
        for _ in 0..<width {
          let count = random.below(4)
          let text = (0..<count).map { _ in pieces[random.below(pieces.count)] }.joined()
          row.append(random.chance(1, in: 6) ? nil : text)
        }
        for cell in row { batch.append(cell) }
        wanted.append(row)
      }
      let output = TextBuffer()
      let writer = DelimitedWriter(output, separator: separator, hasHeader: true)
      writer.begin((["key"] + names).map { Column($0, type: "text", kind: .text) })
      writer.write(batch)
      writer.end()
      let file = try Self.table(output.bytes, "a.csv")
      let rows = try Self.cells(file)
      return rows == wanted ? nil : "\(wanted) became \(rows) by \(output.text.debugDescription)"
    }
  }

  static func table(_ bytes: [UInt8], _ name: String) throws(EngineError) -> TableFile {
    let source = try SourceFile(name, budget: StatementBudget(interrupt: InterruptFlag())) {
      () throws(EngineError) in MemoryInput(bytes)
    }
    return try TableFile(source, ImportOptions(), findsKey: true)
  }

  static func cells(_ file: TableFile) throws(EngineError) -> [[String?]] {
    let rows = try file.rows(as: file.shape.columns.map(\.type))
    var result: [[String?]] = []
    while let batch = try rows.nextBatch() {
      for row in 0..<batch.rowCount {
        result.append(
          (0..<batch.columnCount).map { column in
            batch.cell(row: row, column: column).map { String(decoding: $0, as: UTF8.self) }
          })
      }
    }
    return result
  }
}
