import EngineAPI

extension ScriptProcess {
  /// The size of the data that the globals and `roots` can reach, also through closures and
  /// suspended calls.
  ///
  /// A string counts with its length in UTF-8 for each reference, as does the key of an object with
  /// many keys. A buffer or a `BigInt` counts with its bytes, a function not at all, and any other
  /// value as 8 bytes. The result does not depend on the machine.
  package func heapSizeBytes(including roots: [ScriptObject]) -> Int {
    guard let realm else { return 0 }
    var pending = References(objects: roots)
    var seen: Set<ObjectIdentifier> = []
    var total = 0
    func count(_ values: [ScriptValue]) {
      for value in values { total += value.dataSizeBytes }
      pending.add(values)
    }
    count(realm.globals.values.map(\.value))
    while !pending.objects.isEmpty || !pending.scopes.isEmpty {
      if let scope = pending.scopes.popLast(), seen.insert(ObjectIdentifier(scope)).inserted {
        count(Array(UnsafeBufferPointer(start: scope.values, count: scope.count)))
        if let parent = scope.parent { pending.scopes.append(parent) }
      }
      guard let object = pending.objects.popLast(), seen.insert(ObjectIdentifier(object)).inserted
      else { continue }
      count(object.values)
      count(object.elements.array)
      count(object.content.values)
      pending.add(object.content)
      if let prototype = object.prototype { pending.objects.append(prototype) }
      if let host = object.host { total += (host as? ScriptBuffer)?.bytes.count ?? 0 }
      guard object.keys.count > KeyList.sharedCountMax else { continue }
      for case (.name(let name), let value) in zip(object.keys.keys, object.values)
      where value.dataSizeBytes > 0 { total += name.utf8.count }
    }
    return total
  }
}

extension ScriptValue {
  fileprivate var dataSizeBytes: Int {
    switch self {
    case .absent: 0
    case .string(let text): max(1, text.utf8.count)
    case .sharedString(let text): text.sizeBytes
    // Three digits of base 10,000 hold five bytes.
    case .bigInteger(let number): max(8, (number.value.weight + 1) * 5 / 3)
    case .object(let object): object.isCallable ? 0 : 8
    default: 8
    }
  }
}
