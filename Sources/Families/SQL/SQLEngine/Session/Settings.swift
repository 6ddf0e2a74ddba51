/// What SET changed in a session.
struct Settings: Equatable {
  /// Every statement keeps and compares the settings, and few change them: so they are one
  /// reference.
  private final class Box: Sendable {
    let values: [String: String]
    /// What SET LOCAL hides until the transaction ends.
    let hidden: [String: String?]

    init(_ values: [String: String], hidden: [String: String?]) {
      self.values = values
      self.hidden = hidden
    }
  }

  private var box = Box([:], hidden: [:])

  var values: [String: String] {
    get { box.values }
    set { box = Box(newValue, hidden: box.hidden) }
  }

  /// SET LOCAL has an effect.
  var hasLocal: Bool { !box.hidden.isEmpty }

  static func == (a: Settings, b: Settings) -> Bool {
    a.box === b.box || (a.box.values == b.box.values && a.box.hidden == b.box.hidden)
  }

  mutating func put(_ key: String, _ value: String?, isLocal: Bool) {
    var (values, hidden) = (box.values, box.hidden)
    if !isLocal {
      hidden[key] = nil
    } else if hidden[key] == nil {
      hidden[key] = .some(values[key])
    }
    values[key] = value
    box = Box(values, hidden: hidden)
  }

  mutating func endTransaction() {
    var values = box.values
    for (key, value) in box.hidden { values[key] = value }
    box = Box(values, hidden: [:])
  }
}
