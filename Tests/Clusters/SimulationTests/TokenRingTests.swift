import EngineAPI
import Testing

@testable import Simulation

@Suite struct TokenRingTests {
  private static func ring(nodeCount: Int, tokenCount: Int) -> TokenRing {
    TokenRing(
      locations: Array(repeating: NodeLocation(), count: nodeCount), tokensPerNode: tokenCount)
  }

  @Test func `a node owns the tokens up to and including its own`() {
    let ring = Self.ring(nodeCount: 4, tokenCount: 1)
    #expect(ring.entries.map(\.token) == [.min, -1 << 62, 0, 1 << 62])
    let owners = [.min, .min + 1, 0, 1, 1 << 62, 1 << 62 + 1, .max].map(ring.index(of:))
    #expect(owners == [0, 1, 2, 3, 3, 0, 0])
    #expect(ring.replicas(at: 3, .simple(3)) == [3, 0, 1])
    #expect(ring.replicas(at: 3, .simple(9)) == [3, 0, 1, 2])
  }

  @Test func `replicas prefer distinct racks in each data center`() {
    let locations = [(0, 0), (0, 0), (1, 0), (0, 1), (1, 0), (0, 0)]
    let ring = TokenRing(
      locations.indices.map { TokenRing.Entry(token: Int64($0), node: $0) },
      locations: locations.map { NodeLocation(dataCenter: $0, rack: $1) })
    #expect(ring.replicas(at: 0, .perDataCenter([2, 1])) == [0, 2, 3])
    #expect(ring.replicas(at: 0, .perDataCenter([3, 0])) == [0, 1, 3])
    #expect(ring.replicas(at: 4, .perDataCenter([2, 3])) == [4, 5, 2, 3])
  }

  @Test(arguments: [4, 16, 256])
  func `a fifth node takes a fifth of the ring, and nothing else moves`(tokenCount: Int) {
    let before = Self.ring(nodeCount: 4, tokenCount: tokenCount)
    let after = before.adding(NodeLocation(), tokenCount: tokenCount)
    #expect(abs(after.ownership(.simple(1))[4] - 0.2) < 0.01)
    for range in after.ranges {
      let old = before.replicas(at: before.index(of: range.upperBound), .simple(3))
      let new = after.replicas(at: after.index(of: range.upperBound), .simple(3))
      #expect(Set(new).subtracting(old).isSubset(of: [4]))
    }
    #expect(after.removing(4).entries == before.entries)
  }

  @Test func `a Merkle tree finds one differing leaf with two hashes per level`() {
    var (one, other) = (MerkleTree(), MerkleTree())
    for number in -500..<Int64(500) {
      one.add(token: number << 54, hash: StableHash.hash("\(number)"))
      other.add(token: number << 54, hash: StableHash.hash(number == 7 ? "changed" : "\(number)"))
    }
    #expect(one.differences(from: one).comparisonCount == 1)
    let (ranges, comparisonCount) = one.differences(from: other)
    let lower: Int64 = 7 << 54
    let upper: Int64 = lower + 1 << 49 - 1
    #expect(ranges == [lower...upper])
    #expect(comparisonCount == 1 + 2 * MerkleTree.depth)
  }
}
