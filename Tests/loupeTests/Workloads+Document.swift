import EngineAPI
import TestKit

extension Workload {
  static let document = Workload(
    family: "doc",
    setup: [
      "db.people.createIndex({name: 1})", "db.people.createIndex({tags: 1, age: -1})",
      "db.codes.createIndex({code: 1}, {unique: true})",
      "for (let i = 0; i < 6; i++) db.people.insertOne({_id: i, name: 'p' + i, age: i, tags: []})",
    ],
    queries: [
      "db.people.find().sort({_id: 1}).toArray()", "db.people.find({name: 'p3'}).toArray()",
      "db.people.countDocuments({tags: 'x', age: {$gt: 1}})", "db.codes.find().toArray()",
      "db.log.find({}, {_id: 0}).toArray()", "db.getCollectionNames()", "db.people.getIndexes()",
    ],
    isNonAtomic: { $0.hasPrefix("for ") || $0.contains("bulkWrite") },
    nondeterministic: { random in
      Gen.oneOf(
        &random,
        [
          "db.log.insertOne({at: new Date(), draw: Math.random()})", "db.log.insertOne({})",
          "db.log.updateMany({}, {$currentDate: {seen: true}})",
          "db.people.aggregate([{$sample: {size: 2}}])",
          "s = db.getMongo().startSession(); s.startTransaction(); t = s.getDatabase('test')",
          "t.people.updateOne({_id: 1}, {$inc: {age: 1}})",
          "t.codes.insertOne({_id: 'T', code: -1})",
          "s.commitTransaction()", "s.abortTransaction()", "use other", "use test",
          "db.people.find({name: 'p1'}).explain()", "db.people.insertOne({name: 'new'})",
          "db.people.find({name: 'P1'})", "db.people.find({nmae: 'p1'})", "db.peple.find()",
          "db.people.find({name: /1/})", "db.people.find({age: '1'})",
          "db.people.findOne({n: null})",
        ])
    },
    statement: { random in
      let (a, b, value) = (random.below(8), random.below(8), random.below(100))
      return Gen.oneOf(
        &random,
        [
          "db.people.insertOne({_id: \(a), name: 'p\(a)', age: \(value), tags: ['x', 'y\(b)']})",
          "db.people.insertMany([{_id: 'm\(a)', n: \(value)}, {_id: 'm\(b)'}], {ordered: false})",
          "db.people.updateOne({_id: \(a)}, {$inc: {age: \(b)}, $push: {tags: 'z\(b)'}})",
          "db.people.updateMany({age: {$lt: \(value)}}, {$set: {'address.city': 'c\(a)'}})",
          "db.people.updateOne({name: 'u\(a)'}, {$set: {age: \(b)}}, {upsert: false})",
          "db.people.replaceOne({_id: \(a)}, {name: 'p\(b)', at: ISODate('2024-01-0\(a + 1)')})",
          "db.people.findOneAndDelete({_id: \(a)})", "db.people.deleteMany({age: \(value)})",
          "db.codes.insertOne({_id: \(value), code: \(a)})", "db.codes.deleteOne({code: \(a)})",
          "db.codes.updateOne({code: \(a)}, {$set: {code: \(b)}})",
          "for (let i = 0; i < \(a); i++) db.many.updateOne({_id: i}, {$inc: {n: i}}, "
            + "{upsert: true})",
          "db.people.aggregate([{$group: {_id: '$name', n: {$sum: '$age'}}}, {$out: 'sums'}])",
          "db.people.bulkWrite([{deleteOne: {filter: {_id: \(a)}}}, "
            + "{insertOne: {document: {_id: \(a), name: 'p\(b)'}}}])",
          "db.sums.drop()", "db.createCollection('c\(a)', {capped: true, size: 4096, max: 3})",
          "db.c\(a).insertOne({_id: \(value)})", "db.c\(a).drop()", "var kept = \(value)",
          value < 5
            ? "db.people.dropIndex('name_1')" : "db.people.createIndex({age: 1}, {sparse: true})",
        ])
    })
}
