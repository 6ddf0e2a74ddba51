extension JSON {
  /// Converts a value's stored properties to JSON by reflection. This is how views are made
  /// machine-readable.
  ///
  /// Structs become objects in declaration order, collections become arrays, and optionals become
  /// their value or null. An enum case becomes its name, or an object with its name and payload.
  /// Byte arrays are decoded as UTF-8 strings.
  public init(reflecting value: Any) {
    // Failed casts are slow, and most values are integers.
    if type(of: value) == Int.self, let number = value as? Int {
      self = .int(number)
      return
    }
    switch value {
    case let json as JSON: self = json
    case let flag as Bool: self = .bool(flag)
    case let text as String: self = .string(text)
    case let number as any BinaryInteger: self = .number(String(describing: number))
    case let number as Double:
      self =
        number.isFinite ? .number(String(describing: number)) : .string(String(describing: number))
    // An empty array casts successfully to any array type, so check the dynamic type as well.
    case let bytes as [UInt8] where type(of: value) == [UInt8].self:
      self = .string(String(decoding: bytes, as: UTF8.self))
    default: self = JSON.reflectingChildren(of: value)
    }
  }

  private static func reflectingChildren(of value: Any) -> JSON {
    let mirror = Mirror(reflecting: value)
    // An iterator is faster than the collection's methods, which allocate a box for each index.
    let children = mirror.children.makeIterator()
    switch mirror.displayStyle {
    case .optional: return children.next().map { JSON(reflecting: $0.value) } ?? .null
    case .collection, .set: return .array(children.map { JSON(reflecting: $0.value) })
    case .enum:
      guard let payload = children.next() else { return .string(String(describing: value)) }
      return .object([Member(payload.label ?? "case", JSON(reflecting: payload.value))])
    case .tuple, .struct, .class:
      var members: [Member] = []
      while let child = children.next() {
        members.append(
          Member(child.label ?? String(members.count), JSON(reflecting: child.value)))
      }
      return .object(members)
    case .dictionary:
      // Swift's own description, in an order that is the same in every process.
      let entries = mirror.children.map { entry in
        Mirror(reflecting: entry.value).children.map { String(reflecting: $0.value) }
          .joined(separator: ": ")
      }
      return .string("[\(entries.isEmpty ? ":" : entries.sorted().joined(separator: ", "))]")
    default: return .string(String(describing: value))
    }
  }
}
