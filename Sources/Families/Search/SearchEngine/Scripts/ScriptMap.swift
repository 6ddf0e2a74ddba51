import Core

/// A map in a script. It stores each key as a string, its *name*.
final class ScriptMap {
  /// Building ``positions`` costs about as much as this many scans.
  private static let scanCountMax = 16

  private var storage: [(name: String, value: ScriptValue)]
  /// The position of each key; nil while lookups scan the entries.
  private var places: [String: Int]?
  private var scanCount = 0
  /// Whether the map is a `TreeMap` with sorted keys. Other maps keep insertion order.
  var isSorted = false
  /// Loads a missing entry on demand, because scripts read only a few fields of a document.
  private let find: ((String) -> ScriptValue?)?

  init(
    _ entries: [(name: String, value: ScriptValue)] = [], find: ((String) -> ScriptValue?)? = nil
  ) {
    storage = entries
    self.find = find
  }

  /// The name of a number or a boolean, which a leading NUL distinguishes from a string key.
  static func name(of key: ScriptValue) -> String? { key.number == nil ? nil : "\0" + key.text }

  static func key(named name: String) -> ScriptValue {
    guard name.utf8.first == 0, let json = try? JSON(parsing: Array(name.utf8.dropFirst())) else {
      return .string(name)
    }
    return ScriptValue(json)
  }

  var entries: [(name: String, value: ScriptValue)] {
    get { storage }
    set { (storage, places, scanCount) = (newValue, nil, 0) }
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
      if let place = place(of: name) { return storage[place].value }
      guard let found = find?(name) else { return nil }
      insert(name, found, at: storage.count)
      return found
    }
    set {
      switch (place(of: name), newValue) {
      case (let place?, let value?): storage[place].value = value
      case (nil, let value?):
        let next =
          isSorted
          ? storage.firstIndex { name.utf16.lexicographicallyPrecedes($0.name.utf16) } : nil
        insert(name, value, at: next ?? storage.count)
      case (let place?, nil):
        storage.remove(at: place)
        (places, scanCount) = (nil, 0)
      case (nil, nil): break
      }
    }
  }

  private func place(of name: String) -> Int? {
    if places == nil, storage.count > 16 {
      scanCount += 1
      if scanCount > Self.scanCountMax {
        places = Dictionary(zip(storage.map(\.name), 0...)) { first, _ in first }
      }
    }
    guard let places else { return storage.firstIndex { $0.name == name } }
    return places[name]
  }

  private func insert(_ name: String, _ value: ScriptValue, at place: Int) {
    if place == storage.count { places?[name] = place } else { (places, scanCount) = (nil, 0) }
    storage.insert((name, value), at: place)
  }
}
