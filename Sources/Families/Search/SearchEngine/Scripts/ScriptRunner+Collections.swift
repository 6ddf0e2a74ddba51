/// Constructors and methods of collections, maps and string builders.
///
/// Each is selected by its name and its number of arguments, so no argument is ignored.
extension ScriptRunner {
  private static let collections: [String: ScriptList.Kind] = [
    "ArrayList": .list, "LinkedList": .list, "ArrayDeque": .list, "Vector": .list, "Stack": .list,
    "HashSet": .hashSet, "LinkedHashSet": .linkedSet, "TreeSet": .treeSet,
  ]
  private static let maps: Set<String> = ["HashMap", "LinkedHashMap", "TreeMap", "Hashtable"]
  private static let builders: Set<String> = ["StringBuilder", "StringBuffer"]

  /// The types that `new` can make.
  static let constructible = maps.union(builders).union(collections.keys)

  /// `new HashSet(list)` is a shallow copy. A number is an initial capacity.
  mutating func construct(_ type: String, _ argument: ScriptValue?) throws(SearchError)
    -> ScriptValue
  {
    if type.hasSuffix("Exception") {
      return .object(.exception(type: Self.errorType(of: type), message: argument?.text))
    }
    var argument = argument
    if case .int(let capacity)? = argument, !type.hasPrefix("Tree"), type != "LinkedList" {
      guard capacity >= 0 else { throw runtimeError("Illegal Capacity: \(capacity)") }
      argument = nil
    }
    if Self.builders.contains(type) {
      switch argument {
      case nil: return .builder(ScriptText(""))
      case .string(let text)?: return .builder(ScriptText(text))
      case .builder(let other)?: return .builder(ScriptText(other.text))
      default: throw runtimeError("[new \(type)] takes a string")
      }
    }
    guard let kind = Self.collections[type] else {
      let map = ScriptMap(
        order: type == "TreeMap" ? .sorted : type == "HashMap" ? .hashed : .insertion)
      if let argument { try putAll(argument, into: map, "new " + type) }
      return .map(map)
    }
    guard let argument else { return .list(ScriptList(kind)) }
    let elements = try elements(argument, "new " + type)
    let list = ScriptList(kind, expectedCount: elements.count)
    _ = try addAll(elements, to: list)
    return .list(list)
  }

  func elements(_ value: ScriptValue, _ name: String) throws(SearchError) -> [ScriptValue] {
    guard case .list(let list) = value else { throw runtimeError("[\(name)] takes a collection") }
    list.update()
    return list.values
  }

  private mutating func addAll(_ elements: [ScriptValue], to list: ScriptList) throws(SearchError)
    -> Bool
  {
    let count = list.values.count
    try reserve(elements.count, in: list)
    for element in elements {
      try poll()
      try add(element, to: list)
    }
    return list.values.count != count
  }

  @discardableResult
  private func add(_ value: ScriptValue, to list: ScriptList) throws(SearchError) -> Bool {
    do throws(SearchError) { return try list.add(value, poll) } catch {
      throw error.type == "illegal_argument_exception" ? runtimeError(error.reason) : error
    }
  }

  /// Charges the budget for new elements, and for growing the array if necessary.
  private mutating func reserve(_ count: Int, in list: ScriptList) throws(SearchError) {
    let total = list.values.count + count
    try charge(
      sizeBytes: (total > list.values.capacity ? 2 * total : count)
        * MemoryLayout<ScriptValue>.stride)
  }

  private mutating func putAll(_ value: ScriptValue, into map: ScriptMap, _ name: String)
    throws(SearchError)
  {
    guard case .map(let other) = value else { throw runtimeError("[\(name)] takes a map") }
    try charge(sizeBytes: other.count * 64)
    guard map.isSorted || map.count > 0 else { return map.entries = other.entries }
    for entry in other.entries {
      try poll()
      map[entry.name] = entry.value
    }
  }

  /// The name under which a map stores a key.
  func key(_ value: ScriptValue, in map: ScriptMap) throws(SearchError) -> String {
    if case .string(let text) = map.isSorted ? value.plain : value { return text }
    guard !map.isSorted else {
      throw runtimeError("only strings are supported as keys of a TreeMap")
    }
    if let name = try ScriptMap.name(of: value, budget) { return name }
    return try text(of: value)
  }

  /// - Parameter end: the last position that is allowed, plus one.
  private func position(_ value: ScriptValue, in list: ScriptList, below end: Int)
    throws(SearchError) -> Int
  {
    guard list.kind == .list, let index = value.integer else {
      throw runtimeError("only a list can be indexed, and the index must be an integer")
    }
    guard 0..<Int64(end) ~= index else {
      throw runtimeError(
        "Index \(index) out of bounds for length \(list.values.count)", .indexOutOfBounds)
    }
    return Int(index)
  }

  /// - Returns: nil if there is no such method.
  mutating func call(_ name: String, on list: ScriptList, _ arguments: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    if list.kind == .stream {
      let result = try iterate(name, list, arguments)
      if case .list(let next)? = result, next.kind == .stream {
        next.elementType =
          name.hasPrefix("mapTo") ? name.dropFirst(5).lowercased() : list.elementType
      }
      return result
    }
    guard list.isCollection else { return try call(name, onWrapper: list, arguments) }
    if let result = try call(name, onValues: list, arguments) { return result }
    list.update()
    let (first, count) = (arguments.first ?? .null, list.values.count)
    switch (name, arguments.count) {
    case ("size", 0), ("length", 0): return .int(Int64(count))
    case ("isEmpty", 0): return .bool(count == 0)
    case ("contains", 1): return .bool(try list.firstIndex(of: first, poll) != nil)
    case ("indexOf", 1): return .int(Int64(try list.firstIndex(of: first, poll) ?? -1))
    case ("get", 1): return list.values[try position(first, in: list, below: count)]
    case ("add", 1):
      try reserve(1, in: list)
      return .bool(try add(first, to: list))
    case ("addAll", 1): return .bool(try addAll(try elements(first, name), to: list))
    case ("add", 2), ("addAll", 2):
      let added = name == "add" ? [arguments[1]] : try elements(arguments[1], name)
      let index = try position(first, in: list, below: count + 1)
      try reserve(added.count, in: list)
      list.values.insert(contentsOf: added, at: index)
      return name == "add" ? .null : .bool(!added.isEmpty)
    case ("set", 2):
      let index = try position(first, in: list, below: count)
      defer { list.values[index] = arguments[1] }
      return list.values[index]
    case ("subList", 2):
      let end = try position(arguments[1], in: list, below: count + 1)
      try charge(sizeBytes: end * MemoryLayout<ScriptValue>.stride)
      return .list(ScriptList(try position(first, in: list, below: end + 1)..<end, of: list))
    case ("clear", 0):
      list.values = []
      list.backingMap?.entries = []
      return .null
    case ("remove", 1):
      if case .int = first, list.kind == .list {
        return list.values.remove(at: try position(first, in: list, below: count))
      }
      // Painless has no overloads, so a list removes only by index.
      if list.kind == .list { _ = try checked(first, as: "int") }
      guard let index = try list.firstIndex(of: first, poll) else { return .bool(false) }
      list.remove(at: index)
      return .bool(true)
    default: return try iterate(name, list, arguments)
    }
  }

  mutating func call(_ name: String, on map: ScriptMap, _ arguments: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    if name == "putAll", arguments.count == 1 {
      try putAll(arguments[0], into: map, name)
      return .null
    }
    if case .object? = arguments.first, arguments.count == 1,
      let result = try iterate(name, map, "", arguments)
    {
      return result
    }
    let key =
      try arguments.first.map { (value) throws(SearchError) in try self.key(value, in: map) } ?? ""
    switch (name, arguments.count) {
    case ("size", 0): return .int(Int64(map.count))
    case ("isEmpty", 0): return .bool(map.count == 0)
    case ("containsKey", 1): return .bool(map[key] != nil)
    case ("containsValue", 1): return .bool(map.values.contains { $0.equals(arguments[0]) })
    case ("get", 1): return try self.value(of: key, in: map)
    case ("putIfAbsent", 2):
      let old = map[key] ?? .null
      if old.isNull { map[key] = arguments[1] }
      return old
    case ("clear", 0):
      map.entries = []
      return .null
    case ("getOrDefault", 2): return map[key] ?? arguments[1]
    case ("put", 2), ("remove", 1):
      let old = map[key] ?? .null
      map[key] = name == "put" ? arguments[1] : nil
      return old
    case ("remove", 2):
      guard let old = map[key], old.equals(arguments[1]) else { return .bool(false) }
      map[key] = nil
      return .bool(true)
    case ("keySet", 0), ("values", 0), ("entrySet", 0):
      try charge(sizeBytes: map.count * MemoryLayout<ScriptValue>.stride)
      return .list(
        ScriptList(name == "keySet" ? .keys : name == "values" ? .values : .entries, of: map))
    case (_, 0):
      // Objects such as `token` are maps in Loupe, but have getters in Elasticsearch.
      let field = name.dropFirst(name.hasPrefix("get") ? 3 : name.hasPrefix("is") ? 2 : name.count)
      return field.isEmpty ? nil : map[field.prefix(1).lowercased() + field.dropFirst()]
    default: return try iterate(name, map, key, arguments)
    }
  }

  mutating func call(_ name: String, on builder: ScriptText, _ arguments: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    switch (name, arguments.count) {
    case ("length", 0): return .int(Int64(builder.text.utf16.count))
    case ("append", 1):
      let added = try text(of: arguments[0])
      try charge(sizeBytes: added.utf8.count)
      try poll(taking: 2 * builder.text.utf8.count)
      builder.text += added
      return .builder(builder)
    default: return nil
    }
  }
}
