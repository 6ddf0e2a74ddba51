import EngineAPI
import Testing

struct FiberTests {
  private final class Resource {}

  private let group = FiberGroup(callDepthMax: Environment.smallCallDepthMax)

  @Test func `work continues where it stopped, and can handle an error`() {
    let fiber = group.makeFiber()
    var steps: [String] = []
    fiber.start {
      for step in 1...2 {
        steps.append("\(step)")
        do throws(EngineError) { try fiber.suspend() } catch { steps.append(error.code) }
      }
    }
    fiber.resume(throwing: EngineError("timeout", .conflict, ""))
    #expect(steps == ["1", "timeout", "2"] && fiber.isSuspended)
    fiber.resume()
    #expect(!fiber.isSuspended && group.suspendedCount == 0)
  }

  @Test func `abandoned work cannot wait again, and releases what it holds`() {
    let owners = [Resource(), Resource()]
    weak var last: Resource?
    for number in 0..<100 {
      let fiber = group.makeFiber(ownedBy: owners[number % 2])
      fiber.start {
        let resource = Resource()
        last = resource
        withExtendedLifetime(resource) { for _ in 1...3 { try? fiber.suspend() } }
      }
    }
    group.abandon(ownedBy: owners[0])
    #expect(group.suspendedCount == 50 && last != nil)
    group.abandon()
    #expect(group.suspendedCount == 0 && last == nil)
  }

  @Test func `a pause from an inner fiber stops the outer one too`() {
    let (outer, inner) = (group.makeFiber(), group.makeFiber())
    var steps: [String] = []
    outer.start {
      inner.start {
        outer.pause()
        steps.append("inner")
        try? inner.suspend()
        steps.append("end")
      }
      steps.append("outer")
    }
    #expect(steps.isEmpty)
    outer.resume()
    inner.resume()
    #expect(steps == ["inner", "outer", "end"])
  }

  @Test func `a meter from another stack stops a recursion`() {
    let meter = StackMeter(sizeBytes: 1 << 20)
    @inline(never) func descend(_ path: [Int]) -> Int {
      meter.isExhausted ? 0 : max(descend([path[0] + 1]), path[0])
    }
    var depth = 0
    group.makeFiber().start { depth = descend([0]) }
    #expect(depth > 100)
  }
}
