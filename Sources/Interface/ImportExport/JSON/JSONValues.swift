import EngineAPI

/// The values of a JSON file that become rows or documents.
///
///     [{…}, {…}]      {…}␊{…}␊      {"count": 2, "results": [{…}, {…}]}
///
/// The third form is an envelope, as web APIs return it: the file's only value is an object with
/// one array of objects.
final class JSONValues {
  enum Element {
    case value(JSON)
    /// A document as it is in the file. It may have NaN or Infinity, which Python writes although
    /// JSON has no such numbers.
    case verbatim([UInt8])
    /// Text in another encoding. The caller finds out which, and reads the file again.
    case undecodable([UInt8])
  }

  private let elements: JSONElements
  /// The member that holds the rows; empty for none, nil to infer it.
  private let rowsMember: String?
  private let areDocuments: Bool
  private var isFirst = true
  /// An earlier pass has checked the syntax of the documents.
  var isChecked = false
  /// Whether an envelope is opened without a request.
  var infersRows: Bool
  /// The unread rows of the envelope.
  private var list: ArraySlice<JSON> = []
  /// The member whose elements are read.
  private(set) var foundMember: String?
  /// The other members of the envelope.
  private(set) var skippedMembers: [String] = []
  /// A member that might hold the rows, but that is kept inside its document.
  private(set) var keptMember: String?

  /// - Parameter areDocuments: allows NaN and Infinity, and opens an envelope only on request.
  init(_ elements: JSONElements, rowsMember: String?, areDocuments: Bool) {
    (self.elements, self.rowsMember, self.areDocuments) = (elements, rowsMember, areDocuments)
    infersRows = !areDocuments
  }

  /// The line on which the last value starts.
  var line: Int { elements.line }

  var firstCommentLine: Int? { elements.firstCommentLine }

  func next() throws(EngineError) -> Element? {
    if let value = list.popFirst() { return .value(value) }
    guard let text = try elements.next() else { return nil }
    defer { isFirst = false }
    guard isFirst, rowsMember != "" else {
      guard areDocuments else { return try parse(text) }
      if !isChecked { _ = try parse(text) }
      return .verbatim(text)
    }
    let element = try parse(text)
    if case .undecodable = element { return element }
    if case .value(.object(let members)) = element, !elements.isInArray, try elements.isAtEnd() {
      openEnvelope(members)
    }
    if foundMember != nil { return list.popFirst().map { .value($0) } }
    guard let rowsMember else { return element }
    throw .file("it is not a single JSON object with an array named '\(rowsMember)'")
  }

  private func parse(_ text: [UInt8]) throws(EngineError) -> Element {
    do throws(JSON.SyntaxError) { return .value(try JSON(parsing: text)) } catch {
      guard String(validating: text, as: UTF8.self) != nil else { return .undecodable(text) }
      if areDocuments, (try? JSON(parsing: JSONText.withoutNonFinite(text))) != nil {
        return .verbatim(text)
      }
      let rest = text[min(error.offset, text.count)...].prefix { $0 != 10 }.prefix(20)
      let position = rest.isEmpty ? "" : " at `\(String(decoding: rest, as: UTF8.self))`"
      throw elements.error(
        error.message + position, line: line + text.prefix(error.offset).count { $0 == 10 })
    }
  }

  private func openEnvelope(_ members: [JSON.Member]) {
    let lists = members.filter { member in
      guard case .array(let elements) = member.value else { return false }
      if let rowsMember { return member.name == rowsMember }
      return !elements.isEmpty
        && elements.allSatisfy { if case .object = $0 { true } else { false } }
    }
    guard lists.count == 1, case .array(let rows) = lists[0].value else { return }
    let name = lists[0].name
    if !infersRows, rowsMember == nil {
      keptMember = name
    } else {
      (foundMember, list) = (name, rows[...])
      skippedMembers = members.map(\.name).filter { $0 != name }
    }
  }
}
