import EngineAPI
import UnicodeText

/// A map in a script. It stores each key as a string, its *name*.
final class ScriptMap {
  /// The order of iteration.
  enum Order {
    case insertion
    /// A `TreeMap`.
    case sorted
    /// A `HashMap`: by Java's hash bucket, then by insertion.
    case hashed
  }

  /// Building ``positions`` costs about as much as this many scans.
  private static let scanCountMax = 16

  private var storage: [(name: String, value: ScriptValue)]
  /// The position of each key; nil while lookups scan the entries.
  private var positions: [ExactText: Int]?
  private var scanCount = 0
  private let order: Order
  private var bucketCount = 16
  /// Whether a hashed map has entries that are not in their buckets yet.
  private var needsOrdering = false
  /// Loads a missing entry on demand, because scripts read only a few fields of a document.
  private let loader: ((String) -> ScriptValue?)?

  init(
    _ entries: [(name: String, value: ScriptValue)] = [], order: Order = .insertion,
    loader: ((String) -> ScriptValue?)? = nil
  ) {
    storage = entries
    self.order = order
    self.loader = loader
    didGrow()
  }

  var isSorted: Bool { order == .sorted }
  var count: Int { storage.count }

  /// The name of a key that is not a string: NUL, a letter for its type, and its value.
  /// - Returns: nil for a key, such as a date, that is stored as its text.
  static func name(of key: ScriptValue, _ budget: StatementBudget?) throws(SearchError) -> String? {
    switch key {
    case .int, .long: (key.isLong ? "\0L" : "\0J") + key.text
    case .float: "\0F" + key.text
    case .double: "\0D" + key.text
    case .char: "\0C" + key.text
    case .null, .bool, .large, .list, .map: "\0J" + (try key.json(budget).serialized())
    default: nil
    }
  }

  static func key(named name: String) -> ScriptValue {
    guard name.utf8.first == 0 else { return .string(name) }
    let text = String(name.unicodeScalars.dropFirst(2))
    let key: ScriptValue? =
      switch name.unicodeScalars.dropFirst().first {
      case "L": Int64(text).map { .long($0) }
      case "F": Float(text).map { .float($0) }
      case "D": Double(text).map { .double($0) }
      case "C": text.unicodeScalars.first.map { .char($0) }
      case "J": (try? JSON(parsing: text)).map { ScriptValue($0) }
      default: nil
      }
    return key ?? .string(name)
  }

  var entries: [(name: String, value: ScriptValue)] {
    get {
      if needsOrdering { orderByBucket() }
      return storage
    }
    set {
      (storage, positions, scanCount) = (newValue, nil, 0)
      didGrow()
    }
  }

  /// The values in no particular order.
  var values: some Sequence<ScriptValue> { storage.lazy.map(\.value) }

  private func didGrow() {
    guard order == .hashed else { return }
    needsOrdering = true
    while storage.count > bucketCount / 4 * 3 { bucketCount *= 2 }
  }

  private func orderByBucket() {
    let buckets = storage.map { Self.key(named: $0.name).bucket(among: bucketCount) }
    storage = storage.indices.sorted { (buckets[$0], $0) < (buckets[$1], $1) }.map { storage[$0] }
    (positions, scanCount, needsOrdering) = (nil, 0, false)
  }

  deinit {
    guard storage.contains(where: \.value.isContainer) else { return }
    var release = ScriptRelease()
    release.take(from: self)
    release.run()
  }

  /// Whether the map is `doc`, whose keys are the mapped fields.
  var isDocValues: Bool { loader != nil }

  subscript(name: String) -> ScriptValue? {
    get {
      if let index = position(of: name) { return storage[index].value }
      guard let found = loader?(name) else { return nil }
      insert(name, found, at: storage.count)
      return found
    }
    set {
      switch (position(of: name), newValue) {
      case (let index?, let value?): storage[index].value = value
      case (nil, let value?):
        let next =
          isSorted
          ? storage.firstIndex { name.utf16.lexicographicallyPrecedes($0.name.utf16) } : nil
        insert(name, value, at: next ?? storage.count)
      case (let index?, nil):
        storage.remove(at: index)
        (positions, scanCount) = (nil, 0)
      case (nil, nil): break
      }
    }
  }

  private func position(of name: String) -> Int? {
    if positions == nil, storage.count > 16 {
      scanCount += 1
      if scanCount > Self.scanCountMax {
        positions = Dictionary(zip(storage.map { ExactText($0.name) }, 0...)) { first, _ in first }
      }
    }
    guard let positions else {
      return storage.firstIndex { $0.name == name && ExactText($0.name) == ExactText(name) }
    }
    return positions[ExactText(name)]
  }

  private func insert(_ name: String, _ value: ScriptValue, at index: Int) {
    if index == storage.count {
      positions?[ExactText(name)] = index
    } else {
      (positions, scanCount) = (nil, 0)
    }
    storage.insert((name, value), at: index)
    didGrow()
  }
}
