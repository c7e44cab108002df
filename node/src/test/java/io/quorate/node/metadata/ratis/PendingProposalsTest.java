package io.quorate.node.metadata.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import org.junit.jupiter.api.Test;

class PendingProposalsTest {
    @Test
    void theCountIsLimited() {
        PendingProposals open = new PendingProposals(2, 1_000);
        PendingProposal first = open.admit(Bytes.utf8("a"), outcome -> {}).orElseThrow();
        assertThat(open.admit(Bytes.utf8("b"), outcome -> {})).isPresent();
        assertThat(open.admit(Bytes.utf8("c"), outcome -> {})).isEmpty();
        assertThat(open.remove(first)).isTrue();
        assertThat(open.admit(Bytes.utf8("c"), outcome -> {})).isPresent();
    }

    @Test
    void theTotalSizeIsLimited() {
        PendingProposals open = new PendingProposals(100, 10);
        PendingProposal first = open.admit(Bytes.utf8("123456"), outcome -> {}).orElseThrow();
        assertThat(open.admit(Bytes.utf8("12345"), outcome -> {})).isEmpty();
        assertThat(open.admit(Bytes.utf8("1234"), outcome -> {})).isPresent();
        assertThat(open.remove(first)).isTrue();
        assertThat(open.admit(Bytes.utf8("12345"), outcome -> {})).isPresent();
    }

    @Test
    void aProposalIsRemovedOnlyOnce() {
        PendingProposals open = new PendingProposals(2, 1_000);
        PendingProposal proposal = open.admit(Bytes.utf8("a"), outcome -> {}).orElseThrow();
        assertThat(open.remove(proposal)).isTrue();
        assertThat(open.remove(proposal)).isFalse();
        assertThat(open.all()).isEmpty();
    }
}
