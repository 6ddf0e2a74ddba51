import Core

/// Sort keys: byte strings that compare as their texts do under a collation.
///
///     "Café" ─► c a f e │ 0 │ · · · · acute │ 0 │ upper · · · · │ 0 │ the text's own bytes
///               primary       secondary           tertiary            if deterministic
///
/// Keys are never stored, because indexes are rebuilt at startup. They do decide which of sql's
/// partitions holds a row, so the weights must not change between releases.
///
/// **Source:** Unicode Technical Standard 10, section 7.
public enum CollationKey {
  private typealias Group = CollationElement.Group

  public static func make(_ text: [UInt8], _ rules: CollationRules) -> [UInt8] {
    let tailoring = rules.tailoring
    let scalars = Tailoring.decomposed(String(decoding: text, as: UTF8.self))
    var elements = tailoring.elements(of: scalars)
    if rules.contains(.numeric) { elements = withNumbers(elements) }
    let fourth = rules.contains(.shifted) ? shift(&elements) : []
    var key: [UInt8] = []
    key.reserveCapacity(6 * elements.count + text.count + 4)
    for element in elements where element.primary != 0 {
      var group = element.group
      if group == tailoring.nativeScript, group != nil {
        group = .native
      } else if group == .greek || group == .cyrillic, rules.contains(.cyrillicBeforeGreek) {
        group = group == .greek ? .cyrillic : .greek
      }
      key.append(bigEndian: group.map { $0.base | element.primary & 0xFF_FFFF } ?? element.primary)
    }
    if rules.strength >= 2 {
      key.append(0)
      let accents = elements.map(\.secondary)
      key += rules.contains(.backwards) ? accents.reversed() : accents
    }
    appendCase(elements, rules, to: &key)
    if rules.strength >= 4 {
      key.append(0)
      for weight in fourth { key.append(bigEndian: weight) }
    }
    if rules.strength >= 5 { key += [0] + String(String.UnicodeScalarView(scalars)).utf8 }
    if rules.isDeterministic { key += [0] + text }
    return key
  }

  private static func appendCase(
    _ elements: [CollationElement], _ rules: CollationRules, to key: inout [UInt8]
  ) {
    let isUpperFirst = rules.contains(.upperFirst)
    if rules.contains(.caseLevel) {
      key.append(0)
      for element in elements where element.primary != 0 {
        key.append(element.isUpper == isUpperFirst ? 1 : 2)
      }
    }
    guard rules.strength >= 3 else { return }
    key.append(0)
    // Unless `upperFirst` or `lowerFirst` is set, capitals sort between the other variants.
    let step: UInt8 = rules.isDisjoint(with: [.upperFirst, .lowerFirst]) ? 6 : 64
    for element in elements {
      key.append(element.tertiary + (element.isUpper == isUpperFirst ? 0 : step))
    }
  }

  /// Prefixes each run of digits with its length and drops leading zeros, for numeric ordering.
  private static func withNumbers(_ elements: [CollationElement]) -> [CollationElement] {
    var result: [CollationElement] = []
    var rest = elements[...]
    while let first = rest.first {
      let digits = rest.prefix { $0.digit != nil }
      rest = rest.dropFirst(max(1, digits.count))
      guard !digits.isEmpty else {
        result.append(first)
        continue
      }
      let significant = digits.drop { $0.digit == 0 }
      let length = UInt32(min(significant.count, 0xFF_FFFF))
      result.append(CollationElement(primary: Group.digit.base | length))
      result += significant.map { CollationElement(primary: $0.primary) }
    }
    return result
  }

  /// Removes spaces and punctuation, with their accents.
  /// - Returns: the weights of the fourth level.
  private static func shift(_ elements: inout [CollationElement]) -> [UInt32] {
    var weights: [UInt32] = []
    var isShifted = false
    elements = elements.filter { element in
      if element.primary != 0 { isShifted = element.group == .punctuation }
      if !isShifted || element.primary != 0 { weights.append(isShifted ? element.primary : .max) }
      return !isShifted
    }
    return weights
  }
}
