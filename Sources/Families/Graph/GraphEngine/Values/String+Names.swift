/// Names are compared by their bytes. Swift's `==` would treat "é" with and without a combining
/// accent as one name.
extension String {
  func isSameName(as other: String) -> Bool { self == other && utf8.elementsEqual(other.utf8) }

  func isSameName(as other: String?) -> Bool { other?.utf8.elementsEqual(utf8) ?? false }

  func precedesName(_ other: String) -> Bool { utf8.lexicographicallyPrecedes(other.utf8) }
}

extension [String] {
  func containsName(_ name: String) -> Bool { contains { $0.isSameName(as: name) } }

  func areSameNames(as others: [String]) -> Bool { elementsEqual(others) { $0.isSameName(as: $1) } }
}
