/// An index with its keys.
struct Index {
  let definition: IndexDefinition
  var tree = KeyTree()
  /// For each field whether a document has several keys for it.
  var isMultikey: [Bool]
  /// Makes the keys; shared with copies, as it holds nothing but scratch memory.
  let keys: IndexKeys

  init(_ definition: IndexDefinition, keys: IndexKeys) {
    self.definition = definition
    self.keys = keys
    isMultikey = Array(repeating: false, count: definition.fields.count)
  }

  var name: String { definition.name }

  /// No two documents have the same key.
  var isUnique: Bool { definition.isUnique || definition.isID }

  mutating func noteArrays(_ list: KeyList) {
    guard list.hasArrays else { return }
    for index in isMultikey.indices where list.arrayFields & (1 << UInt64(min(index, 63))) != 0 {
      isMultikey[index] = true
    }
  }

  mutating func insert(_ list: KeyList, record: Int) {
    noteArrays(list)
    list.forEach { tree.insert(KeyEntry($0, kinds: $1, record: record)) }
  }

  mutating func remove(_ list: KeyList, record: Int) {
    list.forEach { key, _ in tree.remove(KeyEntry(key, record: record)) }
  }

  /// The first key that another record has already; nil if there is none.
  func conflict(_ list: KeyList, record: Int) -> Int? {
    guard isUnique else { return nil }
    var found: Int?
    list.forEach { key, _ in
      if found == nil, let other = tree.record(of: key), other != record { found = other }
    }
    return found
  }

  /// Bytes that the keys take.
  var sizeBytes: Int {
    func size(_ node: KeyNode) -> Int { node.children.reduce(node.sizeBytes) { $0 + size($1) } }
    return size(tree.root)
  }
}

/// The keys of one document, one behind the other.
struct KeyList {
  private(set) var bytes: [UInt8] = []
  private var ends: [Int] = []
  private var kinds: [UInt8] = []
  /// The keys again, once there are too many to compare a new one with each.
  private var known: Set<[UInt8]> = []
  /// A bit for each field whose value was taken from an array.
  var arrayFields: UInt64 = 0

  var count: Int { ends.count }
  var hasArrays: Bool { arrayFields != 0 }

  mutating func clear() {
    bytes.removeAll(keepingCapacity: true)
    ends.removeAll(keepingCapacity: true)
    kinds.removeAll(keepingCapacity: true)
    if !known.isEmpty { known = [] }
    arrayFields = 0
  }

  @inline(__always)
  mutating func append(_ key: [UInt8], kinds: UInt8) {
    bytes.append(contentsOf: key)
    ends.append(bytes.count)
    self.kinds.append(kinds)
  }

  /// Adds a key unless it is there.
  mutating func append(new key: [UInt8], kinds: UInt8) {
    guard count < 32 else {
      if known.isEmpty {
        var keys: Set<[UInt8]> = []
        forEach { key, _ in keys.insert(Array(key)) }
        known = keys
      }
      if known.insert(key).inserted { append(key, kinds: kinds) }
      return
    }
    var start = 0
    for end in ends {
      if bytes[start..<end].elementsEqual(key) { return }
      start = end
    }
    append(key, kinds: kinds)
  }

  @inline(__always)
  func forEach(_ body: (UnsafeRawBufferPointer, UInt8) -> Void) {
    bytes.withUnsafeBytes { bytes in
      var start = 0
      for index in ends.indices {
        body(UnsafeRawBufferPointer(rebasing: bytes[start..<ends[index]]), kinds[index])
        start = ends[index]
      }
    }
  }

  /// Whether another document has the same keys.
  func isSame(as other: KeyList) -> Bool { ends == other.ends && bytes == other.bytes }
}
