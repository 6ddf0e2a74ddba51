import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

@Suite struct LockManagerTests {
  private let table = LockTarget.relation(1)

  private func check(
    _ held: Bool, _ expected: Bool, _ what: Comment,
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    #expect(held == expected, what, sourceLocation: sourceLocation)
  }

  @Test func `modes conflict as in PostgreSQL's table 13 2`() {
    // One row per lock mode, weakest first. An `x` marks a conflict.
    let lines = [
      ".......x", "......xx", "....xxxx", "...xxxxx", "..xx.xxx", "..xxxxxx", ".xxxxxxx",
      "xxxxxxxx",
    ]
    for (mode, line) in zip(LockMode.allCases, lines) {
      for (other, mark) in zip(LockMode.allCases, line) {
        check(mode.conflicts(with: other), mark == "x", "\(mode) and \(other)")
      }
    }
  }

  @Test func `row lock modes conflict as in PostgreSQL's table 13 3`() {
    let lines = ["...x", "..xx", ".xxx", "xxxx"]
    let all: [RowLockStrength] = [.keyShare, .share, .noKeyUpdate, .update]
    for (strength, line) in zip(all, lines) {
      for (other, mark) in zip(all, line) {
        check(strength.conflicts(with: other), mark == "x", "\(strength) and \(other)")
      }
    }
  }

  @Test func `waiters are granted in FIFO order, and new requests do not jump the queue`() {
    let locks = LockManager()
    check(locks.acquire(table, .accessShare, owner: 1, subtransaction: 3), true, "first")
    check(locks.acquire(table, .accessExclusive, owner: 2, subtransaction: 4), false, "conflicts")
    locks.enqueue(table, .accessExclusive, owner: 2, subtransaction: 4)
    check(locks.acquire(table, .accessShare, owner: 3, subtransaction: 5), false, "must not pass 2")
    locks.enqueue(table, .accessShare, owner: 3, subtransaction: 5)
    check(
      locks.acquire(table, .rowExclusive, owner: 1, subtransaction: 3), true,
      "holds, so it may pass")
    locks.releaseTransaction(owner: 1)
    check(locks.waiting[2] == nil, true, "2 is granted")
    check(locks.waiting[3] == nil, false, "3 waits for 2")
    locks.releaseTransaction(owner: 2)
    check(locks.waiting[3] == nil, true, "3 is granted")
    locks.releaseTransaction(owner: 3)
    check(locks.states.isEmpty, true, "nothing is left")
  }

  @Test func `an advisory lock must be released as many times as it was acquired`() {
    let locks = LockManager()
    let key = LockTarget.advisory(7, database: 0)
    for _ in 0..<2 {
      check(locks.acquire(key, .exclusive, owner: 1, subtransaction: 0), true, "its own")
    }
    check(locks.release(key, .exclusive, owner: 1, isSessionLevel: true), true, "once")
    check(locks.acquire(key, .exclusive, owner: 2, subtransaction: 0), false, "still held")
    check(locks.release(key, .exclusive, owner: 1, isSessionLevel: true), true, "twice")
    check(locks.release(key, .exclusive, owner: 1, isSessionLevel: true), false, "not held")
    check(locks.acquire(key, .exclusive, owner: 2, subtransaction: 0), true, "free")
  }

  @Test func `rolling back to a savepoint releases only the locks acquired after it`() {
    let locks = LockManager()
    _ = locks.acquire(table, .accessShare, owner: 1, subtransaction: 3)
    _ = locks.acquire(.relation(2), .share, owner: 1, subtransaction: 4)
    locks.releaseAll(owner: 1) { _, holder in holder.subtransaction == 4 }
    check(locks.acquire(.relation(2), .rowExclusive, owner: 2, subtransaction: 5), true, "released")
    check(locks.acquire(table, .accessExclusive, owner: 2, subtransaction: 5), false, "kept")
  }

  @Test(arguments: Effort.seeds(3, from: 1))
  func `the fast path grants the same locks as the lock table`(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    let (fast, plain) = (LockManager(), LockManager())
    // While any transaction holds a strong lock, no lock takes the fast path.
    let other = LockTarget.advisory(0, database: 0)
    _ = plain.acquire(other, .exclusive, owner: 9, subtransaction: 0)
    for step in 0..<3_000 {
      let (owner, part) = (random.below(4), TransactionID(3 + random.below(2)))
      let target = LockTarget.relation(ObjectID(random.below(12)))
      let mode = LockMode.allCases[random.below(random.below(40) == 0 ? 8 : 3)]
      let what: Comment = "seed \(seed), step \(step)"
      switch random.below(step < 1_500 ? 6 : 40) {
      case 0: for locks in [fast, plain] { locks.releaseTransaction(owner: owner) }
      case 1:
        for locks in [fast, plain] { locks.releaseAll(owner: owner) { $1.subtransaction == part } }
      default:
        let isTaken = plain.acquire(target, mode, owner: owner, subtransaction: part)
        check(fast.acquire(target, mode, owner: owner, subtransaction: part), isTaken, what)
      }
      guard step % 100 == 99 else { continue }
      check(fast.states == plain.states.filter { $0.key != other }, true, what)
      for owner in 0..<4 { for locks in [fast, plain] { locks.releaseTransaction(owner: owner) } }
    }
  }

  @Test func `a row lock carries over to the row's new version`() {
    let locks = RowLocks()
    let old = RowLocks.Row(heap: 1, version: 0)
    let new = RowLocks.Row(heap: 1, version: 1)
    locks.acquire(.keyShare, on: old, owner: 3, subtransaction: 3)
    locks.copy(from: old, to: new)
    check(locks.blockers(of: .update, on: new, owner: 4) == [3], true, "deletion waits")
    check(locks.blockers(of: .noKeyUpdate, on: new, owner: 4).isEmpty, true, "update does not")
    locks.releaseAll(owner: 3)
    check(locks.isEmpty, true, "nothing is left")
  }
}
