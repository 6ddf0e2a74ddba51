/// Frees nested lists and maps in a loop. A script can nest them a million deep, and the recursion
/// of an ordinary release would overflow the stack.
struct ScriptRelease {
  private var lists: [ScriptList] = []
  private var maps: [ScriptMap] = []

  mutating func take(from list: ScriptList) {
    if let whole = list.detach() { lists.append(whole) }
    for value in list.values { add(value) }
    list.values = []
    if let map = list.backingMap { maps.append(map) }
    list.backingMap = nil
  }

  mutating func take(from map: ScriptMap) {
    for value in map.values { add(value) }
    map.entries = []
  }

  private mutating func add(_ value: ScriptValue) {
    if case .list(let list) = value { lists.append(list) }
    if case .map(let map) = value { maps.append(map) }
  }

  /// Empties each container that has no other owner before it is freed.
  mutating func run() {
    while !lists.isEmpty || !maps.isEmpty {
      if !lists.isEmpty {
        let isLastOwner = isKnownUniquelyReferenced(&lists[lists.count - 1])
        let list = lists.removeLast()
        if isLastOwner { take(from: list) }
      } else {
        let isLastOwner = isKnownUniquelyReferenced(&maps[maps.count - 1])
        let map = maps.removeLast()
        if isLastOwner { take(from: map) }
      }
    }
  }
}
