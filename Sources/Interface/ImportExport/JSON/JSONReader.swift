import EngineAPI

/// Reads rows from JSON: an array of objects, a sequence of objects (JSON Lines), or a single
/// object.
///
///     [{"id": 1, "name": "Ann"},          id  name  tags
///      {"id": 2, "tags": ["a"]}]    ──►   1   Ann
///                                         2         ["a"]
///
/// The columns are the member names in order of first appearance. A value that is not an object
/// goes into the column `value`. Only one element is held in memory at a time.
final class JSONReader {
  static let valueName = "value"
  /// The column limit, needed because every row has a cell for every column.
  private static let columnCountMax = 4096

  let values: JSONValues
  private(set) var names: [String] = []
  private var indexes: [String: Int] = [:]

  /// - Parameter names: the column names that an earlier pass found.
  init(_ elements: JSONElements, names: [String] = [], rowsMember: String?) {
    values = JSONValues(elements, rowsMember: rowsMember, areDocuments: false)
    for name in names { _ = index(of: name) }
  }

  func next(_ record: inout Record) throws(EngineError) -> Bool {
    guard let element = try values.next() else { return false }
    record.begin(line: values.line)
    switch element {
    case .value(let value): add(value, to: &record)
    case .verbatim(let text), .undecodable(let text): record.add(text, .text)
    }
    guard names.count <= Self.columnCountMax else {
      throw .file(
        line: values.line, "there are more than \(Self.columnCountMax) columns by this line",
        hint: "Each distinct key, such as Ann in `{\"Ann\": 1}`, becomes a column.")
    }
    return true
  }

  private func add(_ value: JSON, to record: inout Record) {
    guard case .object(let members) = value else {
      let index = index(of: Self.valueName)
      record.pad(to: index)
      record.add(value)
      return record.pad(to: names.count)
    }
    // Members usually appear in column order, so try that before the hash lookup.
    var memberIndexes = [Int](repeating: -1, count: names.count)
    for (offset, member) in members.enumerated() {
      let isExpected = offset < names.count && names[offset] == member.name
      let index = isExpected ? offset : index(of: member.name)
      if index >= memberIndexes.count {
        memberIndexes += repeatElement(-1, count: index + 1 - memberIndexes.count)
      }
      memberIndexes[index] = offset
    }
    for memberIndex in memberIndexes {
      if memberIndex < 0 {
        record.addEmpty(.missing)
      } else {
        record.add(members[memberIndex].value)
      }
    }
  }

  private func index(of name: String) -> Int {
    if let known = indexes[name] { return known }
    indexes[name] = names.count
    names.append(name)
    return names.count - 1
  }
}
