/// Methods that take lambdas. Streams are evaluated eagerly, one operation at a time.
extension ScriptRunner {
  private mutating func mapped(_ values: [ScriptValue], _ function: ScriptValue)
    throws(SearchError) -> [ScriptValue]
  {
    var results: [ScriptValue] = []
    for value in values { results.append(try invoke(function, value)) }
    return results
  }

  /// The index of the first value for which a predicate is `wanted`.
  private mutating func search(_ values: [ScriptValue], _ predicate: ScriptValue, for wanted: Bool)
    throws(SearchError) -> Int?
  {
    for index in values.indices where try invoke(predicate, values[index]).isTrue == wanted {
      return index
    }
    return nil
  }

  private mutating func sorted(_ values: [ScriptValue], by comparator: ScriptValue)
    throws(SearchError) -> [ScriptValue]
  {
    var failure: SearchError?
    let result = values.sorted { a, b in
      guard failure == nil else { return false }
      do throws(SearchError) { return try compare(a, b, by: comparator) < 0 } catch {
        failure = error
        return false
      }
    }
    if let failure { throw failure }
    return result
  }

  private mutating func extreme(_ values: [ScriptValue], by comparator: ScriptValue, isMax: Bool)
    throws(SearchError) -> ScriptValue?
  {
    guard var best = values.first else { return nil }
    for value in values.dropFirst() {
      let order = try compare(value, best, by: comparator)
      if isMax ? order > 0 : order < 0 { best = value }
    }
    return best
  }

  /// - Parameter marks: the separator, and optionally a prefix and a suffix.
  mutating func joined(_ values: [ScriptValue], _ marks: [String]) throws(SearchError)
    -> ScriptValue
  {
    let separator = marks.first ?? ""
    var parts: [String] = []
    for value in values {
      parts.append(try text(of: value))
      try charge(sizeBytes: separator.utf8.count + parts[parts.count - 1].utf8.count)
    }
    try poll(taking: 2 * parts.reduce(0) { $0 + separator.utf8.count + $1.utf8.count })
    let text = parts.joined(separator: separator)
    return .string(marks.count == 3 ? marks[1] + text + marks[2] : text)
  }

  private static func wrap(_ kind: ScriptList.Kind, _ values: [ScriptValue]) -> ScriptValue {
    .list(ScriptList(kind, values: values))
  }

  private static func optional(_ value: ScriptValue?) -> ScriptValue {
    wrap(.optional, value.map { [$0] } ?? [])
  }

  /// Methods that collections and streams share, or that have two names.
  mutating func iterate(_ name: String, _ list: ScriptList, _ arguments: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    let (values, first) = (list.values, arguments.first ?? .null)
    try charge(sizeBytes: values.count * MemoryLayout<ScriptValue>.stride)
    switch (name, arguments.count) {
    case ("stream", 0), ("boxed", 0): return Self.wrap(.stream, values)
    case ("toArray", 0), ("asList", 0): return Self.wrap(.list, values)
    case ("iterator", 0): return Self.wrap(.iterator, [.list(list), .int(0), .bool(false)])
    case ("forEach", 1), ("each", 1):
      _ = try mapped(values, first)
      return .null
    case ("filter", 1), ("findAll", 1):
      let kept = zip(values, try mapped(values, first)).filter(\.1.isTrue).map(\.0)
      return Self.wrap(name == "filter" ? .stream : .list, kept)
    case ("find", 1): return try search(values, first, for: true).map { values[$0] } ?? .null
    case ("any", 1), ("anyMatch", 1), ("noneMatch", 1):
      return .bool((try search(values, first, for: true) == nil) == (name == "noneMatch"))
    case ("every", 1), ("allMatch", 1): return .bool(try search(values, first, for: false) == nil)
    case ("join", 1): return try joined(values, [first.text])
    case ("sum", 0...1):
      if list.kind == .stream, list.elementType == "double", values.allSatisfy({ $0.number != nil })
      {
        return .double(Aggregator.sum(values.compactMap(\.number)))
      }
      var sum =
        list.kind == .stream ? ScriptValue.int(0).cast(to: list.elementType ?? "int") : .double(0)
      for value in arguments.isEmpty ? values : try mapped(values, first) {
        sum = try arithmetic("+", sum, value)
      }
      return sum
    case ("collect", 1):
      guard case .object(.collector(let kind, let marks, let functions)) = first else {
        return Self.wrap(.list, try mapped(values, first))
      }
      return try collect(values, kind, marks, functions)
    default:
      return try list.kind == .stream
        ? stream(name, values, arguments) : modify(name, list, arguments)
    }
  }

  private mutating func collect(
    _ values: [ScriptValue], _ kind: String, _ marks: [String], _ functions: [ScriptObject]
  ) throws(SearchError) -> ScriptValue {
    if kind == "joining" { return try joined(values, marks) }
    guard let keyFunction = functions.first else {
      return try construct(kind == "toSet" ? "HashSet" : "ArrayList", Self.wrap(.list, values))
    }
    let map = ScriptMap(order: .hashed)
    for value in values {
      let key = try key(invoke(.object(keyFunction), value), in: map)
      if kind == "toMap" {
        guard map[key] == nil else {
          throw runtimeError("Duplicate key \(ScriptMap.key(named: key).text)", .illegalState)
        }
        map[key] = try invoke(.object(functions[1]), value)
      } else if case .list(let group)? = map[key] {
        group.values.append(value)
      } else {
        map[key] = Self.wrap(.list, [value])
      }
    }
    return .map(map)
  }

  private mutating func stream(_ name: String, _ values: [ScriptValue], _ arguments: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    let first = arguments.first ?? .null
    switch (name, arguments.count) {
    case ("map", 1), ("mapToObj", 1), ("mapToInt", 1), ("mapToLong", 1), ("mapToDouble", 1):
      let type = name.dropFirst(5).lowercased()
      return Self.wrap(.stream, try mapped(values, first).map { $0.cast(to: type) })
    case ("flatMap", 1):
      var all: [ScriptValue] = []
      for part in try mapped(values, first) {
        let elements = try elements(part, name)
        try charge(sizeBytes: elements.count * MemoryLayout<ScriptValue>.stride)
        all += elements
      }
      return Self.wrap(.stream, all)
    case ("distinct", 0):
      let seen = ScriptList(.hashSet, expectedCount: values.count)
      return Self.wrap(
        .stream, try values.typedFilter { (value) throws(SearchError) in try seen.add(value, poll) }
      )
    case ("sorted", 0...1): return Self.wrap(.stream, try sorted(values, by: first))
    case ("limit", 1), ("skip", 1):
      guard let count = first.integer, count >= 0 else { return nil }
      return Self.wrap(
        .stream, Array(name == "limit" ? values.prefix(Int(count)) : values.dropFirst(Int(count))))
    case ("count", 0): return .long(Int64(values.count))
    case ("findFirst", 0), ("findAny", 0): return Self.optional(values.first)
    case ("min", 0...1), ("max", 0...1):
      return Self.optional(try extreme(values, by: first, isMax: name == "max"))
    case ("average", 0):
      let sum = Aggregator.sum(values.compactMap(\.number))
      return Self.optional(values.isEmpty ? nil : .double(sum / Double(values.count)))
    case ("reduce", 1...2):
      let all = arguments.dropLast() + values
      guard var result = all.first else { return Self.optional(nil) }
      for value in all.dropFirst() {
        result = try invoke(arguments[arguments.count - 1], result, value)
      }
      return arguments.count == 1 ? Self.optional(result) : result
    default: return nil
    }
  }

  private mutating func modify(_ name: String, _ list: ScriptList, _ arguments: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    guard arguments.count == 1 else { return nil }
    let (values, first) = (list.values, arguments[0])
    switch name {
    case "sort" where list.kind == .list: list.values = try sorted(values, by: first)
    case "replaceAll" where list.kind == .list: list.values = try mapped(values, first)
    case "containsAll":
      return .bool(
        try !elements(first, name).hasAny { (value) throws(SearchError) in
          try list.firstIndex(of: value, poll) == nil
        })
    case "removeIf", "removeAll", "retainAll":
      var removes: [Bool] = []
      if name == "removeIf" {
        removes = try mapped(values, first).map(\.isTrue)
      } else {
        let other = ScriptList(try elements(first, name))
        for value in values {
          removes.append((try other.firstIndex(of: value, poll) == nil) == (name == "retainAll"))
        }
      }
      list.update()
      guard list.values.count == values.count else {
        throw runtimeError("the collection was modified", .illegalState)
      }
      list.values = zip(list.values, removes).filter { !$1 }.map(\.0)
      if let map = list.backingMap {
        map.entries = zip(map.entries, removes).filter { !$1 }.map(\.0)
      }
      return .bool(removes.contains(true))
    default: return nil
    }
    return .null
  }

  /// The static methods of `Collections`.
  mutating func collections(_ name: String, _ arguments: [ScriptValue]) throws(SearchError)
    -> ScriptValue?
  {
    switch (name, arguments.count) {
    case ("emptyList", 0), ("singletonList", 1): return Self.wrap(.list, arguments)
    case ("emptyMap", 0): return .map(ScriptMap())
    case ("reverseOrder", 0): return .object(.comparator([(nil, true)]))
    default: break
    }
    guard case .list(let list)? = arguments.first else { return nil }
    list.update()
    try charge(sizeBytes: list.values.count * MemoryLayout<ScriptValue>.stride)
    let second = arguments.count > 1 ? arguments[1] : .null
    switch (name, arguments.count) {
    case ("sort", 1...2): return try modify(name, list, [second])
    case ("reverse", 1) where list.kind == .list:
      list.values.reverse()
      return .null
    case ("frequency", 2): return .int(Int64(list.values.count { $0.equals(second) }))
    case ("min", 1...2), ("max", 1...2):
      guard let best = try extreme(list.values, by: second, isMax: name == "max") else {
        throw runtimeError("the collection is empty", .noSuchElement)
      }
      return best
    default: return nil
    }
  }

  /// The methods of optionals, map entries and iterators.
  mutating func call(_ name: String, onWrapper list: ScriptList, _ arguments: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    let first = arguments.first ?? .null
    switch (list.kind, name, arguments.count) {
    case (.optional, "isPresent", 0): return .bool(!list.values.isEmpty)
    case (.optional, "orElse", 1): return list.values.first ?? first
    case (.optional, "map", 1):
      return Self.optional(try mapped(list.values, first).first { !$0.isNull })
    case (.optional, "ifPresent", 1): return try iterate("forEach", list, arguments)
    case (.optional, _, 0) where name == "get" || name.hasPrefix("getAs"):
      guard let value = list.values.first else {
        throw runtimeError("No value present", .noSuchElement)
      }
      return value
    case (.entry, "getKey", 0): return list.values[0]
    case (.entry, "getValue", 0): return list.values[1]
    case (.entry, "setValue", 1):
      defer { list.values[1] = first }
      if let map = list.backingMap { map[try key(list.values[0], in: map)] = first }
      return list.values[1]
    case (.iterator, _, 0):
      guard case .list(let source) = list.values[0], let next = list.values[1].integer.map(Int.init)
      else { return nil }
      if name == "hasNext" { return .bool(next < source.values.count) }
      guard name == "next" || name == "remove" else { return nil }
      guard name == "next" || list.values[2].isTrue else {
        throw runtimeError("remove() must follow next()", .illegalState)
      }
      list.values[2] = .bool(name == "next")
      let index = name == "next" ? next : next - 1
      guard source.values.indices.contains(index), index < source.backingMap?.entries.count ?? .max
      else {
        throw runtimeError("the iterator has no such element", .noSuchElement)
      }
      list.values[1] = .int(Int64(name == "next" ? index + 1 : index))
      if name == "next" { return source.values[index] }
      source.remove(at: index)
      return .null
    default: return nil
    }
  }

  /// The methods of maps that take lambdas.
  mutating func iterate(_ name: String, _ map: ScriptMap, _ key: String, _ arguments: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    let old = map[key] ?? .null
    var new = old
    switch (name, arguments.count) {
    case ("computeIfAbsent", 2): if old.isNull { new = try invoke(arguments[1], arguments[0]) }
    case ("computeIfPresent", 2):
      if !old.isNull { new = try invoke(arguments[1], arguments[0], old) }
    case ("compute", 2): new = try invoke(arguments[1], arguments[0], old)
    case ("merge", 3): new = old.isNull ? arguments[1] : try invoke(arguments[2], old, arguments[1])
    case ("forEach", 1), ("each", 1), ("replaceAll", 1):
      for entry in map.entries {
        let result = try invoke(arguments[0], ScriptMap.key(named: entry.name), entry.value)
        if name == "replaceAll" { map[entry.name] = result }
      }
      return .null
    default: return nil
    }
    if name.hasPrefix("computeIf"), old.isNull, new.isNull { return .null }
    map[key] = new.isNull ? nil : new
    return new
  }
}
