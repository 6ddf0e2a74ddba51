import EngineAPI

/// Serializes outcomes directly, without building a JSON tree, because result sets can be large.
extension PipeResponse {
  /// The number of output bytes between checks of the statement budget.
  private static let pollIntervalBytes = 1 << 20

  /// Appends an outcome as a JSON object. If its source throws, the partial output is removed.
  /// - Parameter budget: can cancel the output of a large result set or a long kv string.
  public static func write(
    _ outcome: Outcome, to output: inout [UInt8], budget: StatementBudget? = nil
  ) throws(EngineError) {
    let start = output.count
    do throws(EngineError) { try writeWhole(outcome, to: &output, budget) } catch {
      output.removeSubrange(start...)
      throw error
    }
  }

  private static func writeWhole(
    _ outcome: Outcome, to output: inout [UInt8], _ budget: StatementBudget?
  ) throws(EngineError) {
    switch outcome {
    case .rows(let source): try write(source, to: &output, budget)
    case .reply(.bulk(let bytes))
    where bytes.count > pollIntervalBytes && String(validating: bytes, as: UTF8.self) != nil:
      output.append(contentsOf: "{\"kind\":\"reply\",\"reply\":\"".utf8)
      try write(longText: bytes, to: &output, budget)
      output.append(contentsOf: "\"}".utf8)
    case .response(let response) where response.isJSON && JSONValidator.isLine(response.body):
      output.append(contentsOf: "{\"kind\":\"response\",\"status\":\(response.status)".utf8)
      output.append(contentsOf: ",\"body\":".utf8)
      output.append(contentsOf: response.body)
      output.append(UInt8(ascii: "}"))
    default: try json(of: outcome).write(to: &output)
    }
  }

  /// Escapes UTF-8 in chunks, without the enclosing quotes. A bitmap's zero bytes expand sixfold.
  private static func write(
    longText bytes: [UInt8], to output: inout [UInt8], _ budget: StatementBudget?
  ) throws(EngineError) {
    var start = 0
    while start < bytes.count {
      var end = min(start + pollIntervalBytes, bytes.count)
      while end < bytes.count, bytes[end] & 0xC0 == 0x80 { end += 1 }
      var piece: [UInt8] = []
      JSON.write(String(decoding: bytes[start..<end], as: UTF8.self), to: &piece)
      try budget?.checkLimits(taking: piece.count)
      output += piece.dropFirst().dropLast()
      start = end
    }
  }

  private static func write(
    _ source: any RowSource, to output: inout [UInt8], _ budget: StatementBudget?
  ) throws(EngineError) {
    var polledCount = output.count
    output.append(contentsOf: "{\"kind\":\"rows\",\"columns\":[".utf8)
    for (index, column) in source.columns.enumerated() {
      output.append(contentsOf: (index > 0 ? ",{\"name\":" : "{\"name\":").utf8)
      JSON.write(column.name, to: &output)
      output.append(contentsOf: ",\"type\":".utf8)
      JSON.write(column.type, to: &output)
      output.append(UInt8(ascii: "}"))
    }
    output.append(contentsOf: "],\"rows\":[".utf8)
    var isFirst = true
    while let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount {
        output.append(contentsOf: (isFirst ? "[" : ",[").utf8)
        isFirst = false
        if output.count - polledCount > pollIntervalBytes {
          try budget?.checkLimits(taking: output.count - polledCount)
          polledCount = output.count
        }
        for column in 0..<batch.columnCount {
          if column > 0 { output.append(UInt8(ascii: ",")) }
          write(batch.cell(row: row, column: column), to: &output)
        }
        output.append(UInt8(ascii: "]"))
      }
    }
    output.append(UInt8(ascii: "]"))
    if let tag = source.tag {
      output.append(contentsOf: ",\"tag\":".utf8)
      JSON.write(tag, to: &output)
    }
    if !source.notices.isEmpty {
      output.append(contentsOf: ",\"notices\":".utf8)
      JSON.array(source.notices.map { .string($0.text) }).write(to: &output)
    }
    output.append(UInt8(ascii: "}"))
  }

  private static func write(_ cell: ArraySlice<UInt8>?, to output: inout [UInt8]) {
    guard let cell else { return output.append(contentsOf: "null".utf8) }
    let isPlain = cell.allSatisfy {
      $0 >= 0x20 && $0 < 0x7F && $0 != UInt8(ascii: "\"") && $0 != UInt8(ascii: "\\")
    }
    guard isPlain else { return JSON.write(String(decoding: cell, as: UTF8.self), to: &output) }
    output.append(UInt8(ascii: "\""))
    output.append(contentsOf: cell)
    output.append(UInt8(ascii: "\""))
  }
}
