import EngineAPI

/// Writes replies in machine-readable formats, without a trailing newline.
struct PlainReply {
  let interrupt: InterruptFlag

  /// Writes unquoted strings one per line. Nested replies are flattened, and nil prints nothing.
  ///
  /// **Source:** Redis 7.0, `cliFormatReplyRaw`: an error inside an array adds an extra newline.
  func writeRaw(_ reply: Reply, to output: inout [UInt8]) {
    switch reply {
    case .status(let text): output.append(contentsOf: text.utf8)
    case .error(let text): output.append(contentsOf: (text + "\n").utf8)
    case .integer(let value): output.append(atMost: 20) { $0.put(decimal: value) }
    case .bulk(let bytes), .verbatim(_, let bytes): output.append(contentsOf: bytes)
    case .null, .nullArray, .nothing: break
    case .double(let text), .big(let text): output.append(contentsOf: text.utf8)
    case .boolean(let value): output.append(contentsOf: (value ? "(true)" : "(false)").utf8)
    case .array(let elements), .set(let elements), .push(let elements):
      for (index, element) in elements.enumerated() where !interrupt.isSet {
        if index > 0 { output.append(0x0A) }
        writeRaw(element, to: &output)
      }
    case .map(let elements):
      for (index, element) in elements.enumerated() where !interrupt.isSet {
        if index > 0 { output.append(index % 2 == 0 ? 0x0A : 0x20) }
        writeRaw(element, to: &output)
      }
    }
  }

  /// Writes the reply as one comma-separated line, with strings quoted.
  ///
  /// **Source:** Redis 7.0, `cliFormatReplyCSV`.
  func writeCSV(_ reply: Reply, to output: inout [UInt8]) {
    switch reply {
    case .status(let text): QuotedBytes.append(Array(text.utf8), to: &output)
    case .error(let text):
      output.append(contentsOf: "ERROR,".utf8)
      QuotedBytes.append(Array(text.utf8), to: &output)
    case .integer(let value): output.append(contentsOf: String(value).utf8)
    case .bulk(let bytes), .verbatim(_, let bytes): QuotedBytes.append(bytes, to: &output)
    case .null, .nullArray, .nothing: output.append(contentsOf: "NULL".utf8)
    case .double(let text), .big(let text): output.append(contentsOf: text.utf8)
    case .boolean(let value): output.append(contentsOf: (value ? "true" : "false").utf8)
    case .array(let elements), .set(let elements), .push(let elements), .map(let elements):
      for (index, element) in elements.enumerated() where !interrupt.isSet {
        if index > 0 { output.append(UInt8(ascii: ",")) }
        writeCSV(element, to: &output)
      }
    }
  }

  /// Writes plain JSON without RESP type information: statuses become strings, maps objects, and
  /// doubles numbers. Invalid UTF-8 becomes `{"base64": …}`, and an error `{"error": …}`.
  func writeJSON(_ reply: Reply, to output: inout [UInt8]) {
    switch reply {
    case .array(let elements), .set(let elements), .push(let elements):
      output.append(UInt8(ascii: "["))
      for (index, element) in elements.enumerated() where !interrupt.isSet {
        if index > 0 { output.append(UInt8(ascii: ",")) }
        writeJSON(element, to: &output)
      }
      output.append(UInt8(ascii: "]"))
    case .map(let elements):
      output.append(UInt8(ascii: "{"))
      for index in stride(from: 0, to: elements.count - 1, by: 2) where !interrupt.isSet {
        if index > 0 { output.append(UInt8(ascii: ",")) }
        JSON.write(name(of: elements[index]), to: &output)
        output.append(UInt8(ascii: ":"))
        writeJSON(elements[index + 1], to: &output)
      }
      output.append(UInt8(ascii: "}"))
    default: Self.json(ofPlain: reply).write(to: &output)
    }
  }

  private static func json(ofPlain reply: Reply) -> JSON {
    switch reply {
    case .status(let text): return .string(text)
    case .null, .nullArray, .nothing: return .null
    case .double(let text), .big(let text):
      // Values that are not JSON numbers (`inf`, `nan`) remain strings.
      return (try? JSON(parsing: text)) == .number(text) ? .number(text) : .string(text)
    case .verbatim(_, let bytes): return PipeResponse.json(ofBytes: bytes)
    default: return PipeResponse.json(of: reply)
    }
  }

  /// Converts a map key to a JSON key, using its raw output format.
  private func name(of key: Reply) -> String {
    var bytes: [UInt8] = []
    writeRaw(key, to: &bytes)
    return String(decoding: bytes, as: UTF8.self)
  }
}
