/// Array reduction, sorting, and methods that return a modified copy.
extension Realm {
  static var arrayFolds: KeyValuePairs<String, NativeFunction> {
    [
      "reduce": { call throws(ScriptError) in try folded(call, backwards: false) },
      "reduceRight": { call throws(ScriptError) in try folded(call, backwards: true) },
    ]
  }

  private static func folded(_ call: Invocation, backwards: Bool) throws(ScriptError) -> ScriptValue
  {
    let elements = try call.realm.list(of: call.this)
    try call.realm.charge(bytes: 32 * elements.count)
    var result = call.count < 2 ? nil : call[1]
    for step in elements.indices {
      let index = backwards ? elements.count - 1 - step : step
      let element = elements[index]
      if case .absent = element { continue }
      guard let previous = result else {
        result = element
        continue
      }
      result = try call.realm.call(
        call[0], this: .undefined, [previous, element, .number(Double(index)), call.this])
    }
    guard let result else {
      throw call.realm.typeError("Reduce of empty array with no initial value")
    }
    return result
  }

  static var arrayCopies: KeyValuePairs<String, NativeFunction> {
    [
      "toReversed": { call throws(ScriptError) in
        .object(try call.realm.array(try call.realm.elements(of: call.this).reversed()))
      },
      "toSorted": { call throws(ScriptError) in
        let elements = try call.realm.elements(of: call.this)
        return .object(try call.realm.array(try call.realm.sorted(elements, by: call[0])))
      },
      "toSpliced": { call throws(ScriptError) in
        let copy = try call.realm.array(try call.realm.elements(of: call.this))
        _ = try splice(copy, call)
        return .object(copy)
      },
      "with": { call throws(ScriptError) in
        var elements = try call.realm.elements(of: call.this)
        let relativeIndex = try call.realm.integer(of: call[0])
        let index = relativeIndex < 0 ? relativeIndex + Double(elements.count) : relativeIndex
        guard index >= 0, index < Double(elements.count) else {
          throw call.realm.rangeError("Invalid index : \(NumberText.text(of: relativeIndex))")
        }
        elements[Int(index)] = call[1]
        return .object(try call.realm.array(elements))
      },
    ]
  }

  /// A stable sort by a comparator or, without one, by the elements' string values.
  func sorted(_ elements: [ScriptValue], by callback: ScriptValue) throws(ScriptError)
    -> [ScriptValue]
  {
    // Holes sort last, after `undefined`.
    var values: [ScriptValue] = []
    var nothingCount = 0
    var holeCount = 0
    for element in elements {
      switch element {
      case .absent: holeCount += 1
      case .undefined: nothingCount += 1
      default: values.append(element)
      }
    }
    let result: [ScriptValue]
    if callback.isNullish {
      var texts: [(text: String, value: ScriptValue)] = []
      for value in values { texts.append((try text(of: value), value)) }
      texts = try mergeSorted(texts) { a, b in Self.order(a.text, b.text) <= 0 }
      result = texts.map(\.value)
    } else {
      result = try mergeSorted(values) { a, b throws(ScriptError) in
        let order = try call(callback, this: .undefined, [a, b])
        return !(try number(of: order) > 0)
      }
    }
    return result + Array(repeating: .undefined, count: nothingCount)
      + Array(repeating: .absent, count: holeCount)
  }

  /// A bottom-up merge sort, which is safe even with an inconsistent comparator.
  private func mergeSorted<Element>(
    _ elements: [Element], isInOrder: (Element, Element) throws(ScriptError) -> Bool
  ) throws(ScriptError) -> [Element] {
    var source = elements
    var width = 1
    while width < source.count {
      var target: [Element] = []
      target.reserveCapacity(source.count)
      var start = 0
      while start < source.count {
        let middle = min(start + width, source.count)
        let end = min(start + 2 * width, source.count)
        var (left, right) = (start, middle)
        while left < middle, right < end {
          try step()
          if try isInOrder(source[left], source[right]) {
            target.append(source[left])
            left += 1
          } else {
            target.append(source[right])
            right += 1
          }
        }
        target += source[left..<middle]
        target += source[right..<end]
        start = end
      }
      source = target
      width *= 2
    }
    return source
  }
}
