/// A map of a script, with strings as keys.
final class ScriptMap {
  var entries: [(name: String, value: ScriptValue)]
  /// A `TreeMap`: keys are in order. In other maps they stay as they were added.
  var isSorted = false
  /// Finds what is not there yet, when it is asked for: scripts read few fields of a document.
  private let find: ((String) -> ScriptValue?)?

  init(
    _ entries: [(name: String, value: ScriptValue)] = [], find: ((String) -> ScriptValue?)? = nil
  ) {
    self.entries = entries
    self.find = find
  }

  deinit {
    guard entries.contains(where: \.value.isContainer) else { return }
    var release = ScriptRelease()
    release.take(from: self)
    release.run()
  }

  /// The value of a key, or `null`. In `doc`, a field without values is an empty list.
  func value(_ name: String) -> ScriptValue {
    self[name] ?? (find == nil ? .null : .list(ScriptList()))
  }

  subscript(name: String) -> ScriptValue? {
    get {
      if let entry = entries.first(where: { $0.name == name }) { return entry.value }
      guard let found = find?(name) else { return nil }
      entries.append((name, found))
      return found
    }
    set {
      let place = entries.firstIndex { $0.name == name }
      if let newValue {
        if let place {
          entries[place].value = newValue
        } else {
          let next =
            isSorted
            ? entries.firstIndex { name.utf16.lexicographicallyPrecedes($0.name.utf16) } : nil
          entries.insert((name, newValue), at: next ?? entries.count)
        }
      } else if let place {
        entries.remove(at: place)
      }
    }
  }
}
