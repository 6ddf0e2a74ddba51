import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

@Suite struct CommandTests {
  /// Every block starts from an empty engine.
  @Test(arguments: try GoldenScript.all(in: "Scripts/Commands"))
  func `commands return the same replies as MongoDB`(script: GoldenScript) throws {
    let harness = try FamilyHarness(commandFamily)
    try script.check(beforeBlock: { try harness.reset() }, harness.run)
  }

  @Test func `disk faults lose no acknowledged write`() throws {
    let count = try FamilyHarness.checkFaults(commandFamily, .commands, oneIn: 4)
    #expect(count > Effort.size(short: 20, long: 100))
  }

  @Test func `replaying commands on the same disk image gives the same state`() {
    FamilyHarness.checkReplays(commandFamily, .commands, seeds: 10)
  }
}

extension Workload {
  /// A workload with all kinds of changes to two collections.
  static let commands = Workload(
    family: "commands",
    setup: [
      #"{"createIndexes": "a", "indexes": [{"key": {"n": 1}, "name": "n"}]}"#,
      #"{"createIndexes": "a", "indexes": [{"key": {"tags": 1, "n": -1}, "name": "tags"}]}"#,
    ],
    queries: [
      #"{"find": "a", "sort": {"_id": 1}, "batchSize": 1000}"#,
      #"{"find": "a", "sort": {"n": 1, "_id": 1}, "hint": "n", "batchSize": 1000}"#,
      #"{"find": "b", "batchSize": 1000}"#, #"{"validate": "a"}"#,
      #"{"aggregate": "a", "pipeline": [{"$group": {"_id": "$n", "c": {"$sum": 1}}}], "cursor": {}}"#,
      #"{"listCollections": 1, "nameOnly": true}"#,
    ],
    nondeterministic: { random in
      #"{"insert": "b", "documents": [{"at": \#(random.below(100))}]}"#
    },
    statement: { random in
      let (id, n) = (random.below(30), random.below(8))
      return switch random.below(14) {
      case 0...3:
        #"{"insert": "a", "documents": [{"_id": \#(id), "n": \#(n), "tags": ["x", \#(n)]}]}"#
      case 4:
        #"{"insert": "a", "documents": [{"_id": \#(id)}, {"_id": \#(id + 1), "n": 1}], "ordered": false}"#
      case 5, 6:
        #"{"update": "a", "updates": [{"q": {"_id": \#(id)}, "u": {"$inc": {"n": 1}}, "upsert": true}]}"#
      case 7:
        #"{"update": "a", "updates": [{"q": {"n": \#(n)}, "u": {"$push": {"tags": \#(id)}}, "multi": true}]}"#
      case 8:
        #"{"update": "a", "updates": [{"q": {"_id": \#(id)}, "u": {"n": \#(n), "whole": true}}]}"#
      case 9: #"{"delete": "a", "deletes": [{"q": {"n": \#(n)}, "limit": \#(random.below(2))}]}"#
      case 10: #"{"findAndModify": "a", "query": {"n": \#(n)}, "remove": true, "sort": {"_id": 1}}"#
      case 11: #"{"createIndexes": "b", "indexes": [{"key": {"k\#(n)": 1}, "name": "k\#(n)"}]}"#
      case 12: #"{"drop": "b"}"#
      default:
        #"{"aggregate": "a", "pipeline": [{"$match": {"n": \#(n)}}, {"$merge": "b"}], "cursor": {}}"#
      }
    })
}
