import EngineAPI
import JavaScript
import Rendering
import TestKit
import Testing

@testable import DocumentEngine

/// A call with only literal arguments bypasses the script interpreter. Its result, errors and side
/// effects must be the same either way.
@Suite struct CallTests {
  private static let statements = [
    "db.c.insertOne({_id: 1, a: 1, tags: ['x', 'y']})", "db.c.insertOne({_id: 1})",
    "db.c.insertOne({_id: 2, a: 2.5, s: 'ü', d: {e: [1, {f: null}]}})", "db.c.insertOne({a: 1})",
    "db.c.insertOne({b: 1, _id: 7})", "db.c.insertOne({_id: [1]})", "db.c.insertOne([{_id: 9}])",
    "db.c.insertOne({})", "db.c.insertOne()", "db.c.find({_id: 1})", "db.c.find({_id: 1.0});",
    "it", "db.c.find({_id: 99})", "db.c.find({_id: null})", "db.c.find({_id: {$gt: 1}})",
    "db.c.find({_id: [1]})", "db.c.find({_id: 1, a: 2})", "db.c.find({a: 1})", "it",
    "db.c.find({})", "db.c.find()", "db.c.find({$bad: 1})", "db.c.find({a: {$bad: 1}})",
    "db.c.find({_id: 1}, {a: 1})", "db.c.find({a: 1}).limit(1)", "db.c.findOne({_id: 1})",
    "db.c.findOne({_id: 99})", "db.c.findOne({a: 1})", "db.c.findOne({_id: 1}).tags",
    "db.c.updateOne({_id: 1}, {$inc: {a: 1}})", "db.c.updateOne({_id: 2}, {$inc: {a: 1}})",
    "db.c.updateOne({_id: 99}, {$inc: {a: 1}})", "db.c.updateOne({_id: 2}, {$set: {a: 3.5}})",
    "db.c.updateOne({_id: 1}, {$inc: {tags: 1}})", "db.c.updateOne({_id: 1}, {$bad: {a: 1}})",
    "db.c.updateOne({_id: 1}, {a: 1})", "db.c.updateOne({_id: 1}, {})",
    "db.c.updateOne({_id: 1}, {$set: {_id: 5}})", "db.c.updateOne({_id: 1}, [{$set: {z: 1}}])",
    "db.c.updateOne({_id: 5}, {$set: {a: 1}}, {upsert: true})",
    "db.c.updateMany({a: {$gt: 0}}, {$push: {log: 1}, $currentDate: {at: true}})",
    "db.c.updateMany({}, {$inc: {log: 1}})",
    "db.c.updateOne({'tags': 'x'}, {$set: {'tags.$': 'z'}})",
    "db.c.updateOne({_id: 1}, {$pull: {tags: 'z'}})",
    "db.c.updateOne({_id: 2}, {$pull: {tags: 'z'}})",
    "db.c.updateOne({_id: 1}, {$unset: {a: 1}, $rename: {log: 'old'}})", "db.c.find({})",
    "db.c.deleteOne({_id: 7})", "db.c.deleteOne({_id: 7})", "db.c.deleteMany({a: {$lt: 0}})",
    "db.c.deleteOne()", "db.c.deleteMany(,{})", "db.c.deleteMany({}{})", "db.c.find({_id: 1},)",
    "db.c.updateOne({_id: 1} {$set: {a: 1}})", "db.c.updateOne({_id: 1},, {$set: {a: 1}})",
    "db.c.find({_id: 1},,)", "db.c.find({})", "db.none.find({_id: 1})", "db.none.findOne({_id: 1})",
    "db.none.updateOne({_id: 1}, {$set: {a: 1}})", "db.none.deleteMany({})",
    "db.createView('v', 'c', [])", "db.v.find({_id: 1})",
    "db.v.updateOne({_id: 1}, {$set: {a: 1}})",
    "db.a.b.insertOne({_id: 1})", "db.a.b.find({_id: 1})", "db.a.find({_id: 1})",
    "db.createCollection('k', {validator: {n: {$type: 'int'}}})",
    "db.k.insertOne({_id: 1, n: 'x'})",
    "db.k.insertOne({_id: 1, n: 1})", "db.k.updateOne({_id: 1}, {$set: {n: 'x'}})",
    "db.c.createIndex({u: 1}, {unique: true, sparse: true})", "db.c.insertOne({_id: 30, u: 1})",
    "db.c.insertOne({_id: 31, u: 1})", "db.c.updateOne({_id: 1}, {$set: {u: 1}})",
    // Once a script rebinds a name, later calls must use the new binding.
    "use other", "db.c.find({_id: 1})", "use test", "db.c.find({_id: 1})",
    "db = db.getSiblingDB('other')", "db.c.find({_id: 1})", "db = db.getSiblingDB('test')",
    "db.c.findOne = x => 'mine'", "db.c.findOne({_id: 1})", "delete db.c.findOne",
    "db.c.findOne({_id: 1})", "db.x = {find: x => x}", "db.x.find({_id: 1})", "delete db.x",
    "db.x.find({_id: 1})", "s = db.getMongo().startSession(); db.u = s.getDatabase('test').c; 1",
    "s.startTransaction()", "db.u.insertOne({_id: 50})", "db.u.find({_id: 50})",
    "db.c.find({_id: 50})", "s.abortTransaction()", "db.u.find({_id: 50})", "delete db.u",
    "db.c.drop()", "db.c.find({_id: 1})", "db.c.insertOne({_id: 1})",
    "db.c.find({_id: 1})", "db.setProfilingLevel(2)", "db.c.find({_id: 1})",
    "db.c.updateOne({_id: 1}, {$set: {a: 1}})", "db.system.profile.countDocuments()",
    "Math.random()",
  ]

  private func output(to statement: String, _ session: any Session) throws -> String {
    let output = TextBuffer()
    for presentation in [Presentation(), Presentation(format: .json)] {
      do throws(EngineError) {
        try Renderer(presentation).render(try session.execute(statement), to: output)
      } catch {
        output.write("\(error.category) \(error.code): \(error.message) \(error.hint ?? "")")
        output.write(" at \(error.span?.start ?? -1)\n")
      }
      if let why = session.why() { Renderer(presentation).render(why.figure(), to: output) }
    }
    return output.text
  }

  @Test func `calls give the same results with and without the interpreter`() throws {
    let (direct, scripted) = (try DocumentEngine.inMemory(), try DocumentEngine.inMemory())
    let sessions = (direct.openSession(named: "main"), scripted.openSession(named: "main"))
    for statement in Self.statements {
      // Appending a comment forces the statement through the interpreter.
      let isCommand = !statement.contains("(") && !statement.contains("=")
      let found = try output(to: statement, sessions.0)
      let expected = try output(to: isCommand ? statement : statement + " // …", sessions.1)
      #expect(found == expected, "\(statement)")
    }
    #expect(direct.commandCounts == scripted.commandCounts)
    #expect(direct.changeCount == scripted.changeCount)
  }

  /// The fast path and the script scanner must agree on where a statement ends.
  @Test func `the fast path finds the same statement ends as the script scanner`() throws {
    let starts = [
      "db.c.find({a: 1})", "db.c.find({a: 1}).limit(5)", "db.c.find({'a b': [1, 2]}, {a: 1})",
      "db.c.drop()", "db.c.find({a: x})", "db.c.find('a;b')", "print({a: 1})", "if({a: 1})",
      "db.c.find({a: 1", "db.c.find({a: 'x;'})", "db.c", "x = db.c.find({a: 1})",
    ]
    let ends = [
      "", ";", " ;", ";;", "\n", "\n\n", ";\n", "\ndb.d.find()", "\n  .limit(1)", "\nin x", "\n+ 1",
      " + 1", "\n;", "\n(1)", " print(1)", "; print(1)", "\ninstanceof X", " // a",
      "\n// a\nprint(1)", "\n[1]", "\n`a`", "\nelse", "\n}", ".a", ".a\nuse x",
    ]
    let shell = DocumentSession(name: "main", engine: try DocumentEngine.inMemory()).shell
    for start in starts {
      for end in ends {
        for isAtEnd in [true, false] {
          let text = Array((start + end).utf8)
          let (found, expected) = text.withUnsafeBufferPointer {
            (
              shell.statement.extent(of: $0, isAtEnd: isAtEnd),
              ScriptExtent.extent(of: $0, isAtEnd: isAtEnd)
            )
          }
          #expect(found == nil || found == expected, "\(start + end), at the end: \(isAtEnd)")
        }
      }
    }
  }
}
