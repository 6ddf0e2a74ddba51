import EngineAPI

/// Reads the values of a JSON file as whole documents: each is one cell, on one line.
///
/// A value that is not an object is stored under `value`.
final class JSONDocumentReader {
  let values: JSONValues
  /// The line of the first value that is not an object.
  private(set) var wrappedLine: Int?

  init(_ elements: JSONElements, rowsMember: String?, isChecked: Bool) {
    values = JSONValues(elements, rowsMember: rowsMember, areDocuments: true)
    values.isChecked = isChecked
  }

  func next(_ record: inout Record) throws(EngineError) -> Bool {
    guard let element = try values.next() else { return false }
    var text: [UInt8] = []
    switch element {
    case .value(let value): value.write(to: &text)
    case .verbatim(let bytes), .undecodable(let bytes):
      text = bytes.map { $0 == 10 || $0 == 13 ? 0x20 : $0 }
    }
    if text.first != UInt8(ascii: "{") {
      wrappedLine = wrappedLine ?? values.line
      text = Array("{\"\(JSONReader.valueName)\":".utf8) + text + [UInt8(ascii: "}")]
    }
    record.begin(line: values.line)
    record.add(text, .json)
    return true
  }
}
