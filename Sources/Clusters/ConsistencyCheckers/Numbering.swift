import Core

/// Assigns consecutive integers, starting at 0, to distinct names.
struct Numbering {
  private var numbers: [String: Int] = [:]

  var count: Int { numbers.count }

  mutating func number(of name: JSON) -> Int {
    let text = name.canonical.serialized()
    if let number = numbers[text] { return number }
    numbers[text] = numbers.count
    return numbers.count - 1
  }
}
