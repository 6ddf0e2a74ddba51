import Containers
import EngineAPI
import TestKit
import Testing

@Suite struct BinaryHeapTests {
  private final class Item {
    var key: Int
    var index = -1

    init(_ key: Int) { self.key = key }
  }

  private struct ByKey: HeapOrder {
    func precedes(_ a: Item, _ b: Item) -> Bool { a.key < b.key }
    func didStore(_ item: Item, at index: Int) { item.index = index }
  }

  @Test func `the heap agrees with a list, and reports every index`() {
    forAll(seeds: 100) { random in
      var heap = BinaryHeap(ByKey())
      var model: [Item] = []
      for _ in 0..<200 {
        switch model.isEmpty ? 0 : random.below(6) {
        case 0..<3:
          model.append(Item(random.below(30)))
          heap.insert(model[model.count - 1])
        case 3: heap.remove(at: model.remove(at: random.below(model.count)).index)
        case 4:
          let item = model[random.below(model.count)]
          item.key = random.below(30)
          heap.replace(at: item.index, with: item)
        default:
          let first = heap.popFirst()
          model.removeAll { $0 === first }
        }
        guard heap.count == model.count, heap.first?.key == model.map(\.key).min(),
          model.allSatisfy({ heap.elements[$0.index] === $0 })
        else { return "\(heap.elements.map(\.key))" }
      }
      return nil
    }
  }

  @Test func `equal elements leave in a fixed order`() {
    let items = [1, 1, 0, 1, 0].map(Item.init)
    var heap = BinaryHeap(ByKey())
    for item in items { heap.insert(item) }
    var order: [Int?] = []
    while let first = heap.popFirst() { order.append(items.firstIndex { $0 === first }) }
    #expect(order == [2, 4, 3, 0, 1])
  }
}
