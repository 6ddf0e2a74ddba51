/// The fields of the notices that RAISE has sent during the current statement.
///
/// An outcome carries its notices as plain text, so the protocol handler looks up their fields
/// here.
struct RaisedNotices {
  private var notices: [(text: String, fields: DiagnosticFields)] = []
  private var takenCount = 0

  var isEmpty: Bool { notices.isEmpty }

  mutating func append(_ text: String, _ fields: DiagnosticFields) {
    notices.append((text, fields))
  }

  /// The fields of the next notice with this text; nil if RAISE did not send it.
  mutating func take(_ text: String) -> DiagnosticFields? {
    guard let index = notices[takenCount...].firstIndex(where: { $0.text == text }) else {
      return nil
    }
    takenCount = index + 1
    return notices[index].fields
  }
}
