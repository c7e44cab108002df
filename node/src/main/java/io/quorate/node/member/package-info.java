/**
 * What a node with both roles does as a member of its cluster.
 *
 * <p>{@link io.quorate.node.member.Member} opens its directory: {@code Founding} decides whether a new node creates a cluster,
 * and {@code NodeSecurity} how it proves its identity. {@link io.quorate.node.member.MemberStart} then keeps clients out
 * until the cluster has its data, its users and its parameters.
 */
@NullMarked
package io.quorate.node.member;

import org.jspecify.annotations.NullMarked;
